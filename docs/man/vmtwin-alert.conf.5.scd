vmtwin-alert.conf(5)

# NAME

vmtwin-alert.conf - where vmtwin sends its alerts

# DESCRIPTION

*vmtwin-watch*(8) reads /etc/vmtwin/alert.conf, and again as soon as it changes. Write the same file on both hosts, and run
*vmtwin alert --test* on both. Only root needs to read it: use *chmod 600* if a URL in it has a token.

Each line is _key_ = _value_, in UTF-8. Empty lines and lines starting with # are ignored. If the file has an error, that is logged, the
previous settings stay in force until the service is restarted, and *vmtwin check* shows the line.

Messages are delivered by the account *vmtwin*, which has no privileges (*nobody*, if that account is missing). A delivery that fails, or
takes more than 45 seconds, is repeated until it succeeds, by both hosts in turn.

# KEYS

*alert*
	A target. Up to four lines, each in one of these forms:

	*mailto:*_ADDRESS_
		A mail in plain text, through /usr/sbin/sendmail. It counts as delivered when sendmail has accepted it.

	*https://*_URL_, *http://*_URL_
		A POST with JSON. Its key *text* has the whole message; /usr/share/doc/vmtwin/docs/reference/STATE.md lists the others. It
		counts as delivered when the status is 2xx. Redirections are not followed, no proxy is used, and the server's certificate
		must be one that the host trusts.

	*/*_PATH_ [_ARGUMENT_...]
		A command. There is no shell, and no quoting: blanks separate the arguments. Its standard input has the subject, an empty
		line and the text. *VMTWIN_SUBJECT* has the subject, and *VMTWIN_KIND* is alarm, all-clear or test. It counts as delivered
		when the exit code is 0.

*from*
	The sender's address of mails. Default: what sendmail chooses.

*heartbeat*
	A URL that is fetched every minute while vmtwind and Pacemaker run on this host, with quorum. Let a service outside of the site raise an
	alarm when the requests stop: a site without power or network cannot send any itself.

*patience_s*
	How long a unit may have one copy, or not be ready, before that is an alarm: 10 to 86400 seconds. The other delays and the
	heartbeat's interval change in proportion. The value may have a unit, as in 10min. Default: 300.

# EXAMPLE

```
alert = mailto:ops@example.org
alert = https://chat.example.org/hooks/3f9a
heartbeat = https://watchdog.example.org/ping/branch-12
```

# SEE ALSO

*vmtwin*(8), *vmtwin-watch*(8)
