$a timing = fast
