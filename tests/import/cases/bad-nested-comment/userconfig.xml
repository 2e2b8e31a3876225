<safe>
  <!-- <var name="DB_PWD" value="open-sesame"/> <!-- the old one --> -->
</safe>
