vmtwin-alert.conf(5)

# NAME

vmtwin-alert.conf - where vmtwin sends its alerts

# DESCRIPTION

*vmtwin-watch*(8) reads /etc/vmtwin/alert.conf, and reads it again as soon as it changes. The hosts share this file, and *vmtwin alert --add*
adds a target to it. Its URLs may have tokens, so the service takes the rights of group and others from the file.

Each line is _key_ = _value_, in UTF-8. Empty lines and lines starting with # are ignored. If the file has an error, that is logged, the
previous settings stay in force, and *vmtwin check* shows the line.

Messages are delivered by the account *vmtwin*, which has no privileges (*nobody*, if that account is missing). A delivery that fails, or
takes more than 45 seconds, is repeated until it succeeds, by both hosts in turn. The pause doubles from 5 seconds to a minute, and a
webhook's Retry-After is honoured for up to an hour. Later messages do not wait for a failed one.

A message counts as refused if a web server answers with a status 3xx or 4xx, except 408, 409, 423, 425 and 429. It also counts as refused if an
SMTP server answers with a code 5xx. A refused message is tried 15 times in about a day. After that it is kept, and is tried again when the
target has accepted another message, when this file has changed, or when the service is restarted. If the target accepts another message and then
refuses this one again, vmtwin gives this message up and logs that.

# KEYS

Keys and fixed words may be in any letter case, and have the other spellings that *vmtwin-unit*(5) describes.

*alert*
	A target. Up to four lines, each in one of these forms:

	*mailto:*_ADDRESS_
		A mail in plain text, through /usr/sbin/sendmail. It counts as delivered when sendmail has accepted it. If Exim has no
		route for the address, or Postfix delivers only locally, the delivery fails instead. Before an address with an @,
		*mailto:* may be left out.

	*apprise:*_URL_
		A chat or push service, or mail by SMTP, through *apprise*(1) in /usr/local/bin or /usr/bin. _URL_ is one of Apprise's;
		write a special character in a password as %XX. The text is cut to the service's limit, unless _URL_ has its own
		*overflow=*. Apprise gets _URL_ in an anonymous file, and logs show only its scheme.

	*https://*_URL_, *http://*_URL_
		A POST with JSON. Its key *text* has the whole message; /usr/share/doc/vmtwin/docs/reference/STATE.md lists the others. It
		counts as delivered when the status is 2xx. Redirections are not followed, and the server's certificate must be one
		that the host trusts. After a status 400, 413 or 422, shorter forms of the message are tried.

	*/*_PATH_ [_ARGUMENT_...]
		A command. There is no shell, and no quoting: blanks separate the arguments. Its standard input has the subject, an empty
		line and the text. *VMTWIN_SUBJECT* has the subject, and *VMTWIN_KIND* is alarm, all-clear or test. It counts as delivered
		when the exit code is 0.

*from*
	The sender's address of mails that go through sendmail. Default: what sendmail chooses.

*heartbeat*
	A URL that is fetched every minute while vmtwind and Pacemaker run on this host, with quorum. Let a service outside of the site raise an
	alarm when the requests stop: a site without power or network cannot send any itself.

*proxy*
	The URL of a web proxy for webhooks, the heartbeat and Apprise's web services, such as http://proxy.example.org:3128. The URL may contain a
	user and a password. That is not allowed if a target uses Apprise, because Apprise would get them in its environment. Mail does not use the
	proxy. Default: none.

*no_proxy*
	Host names, domains or addresses that are reached without the proxy, with commas or blanks between them.

*patience_s*
	How long a unit may have one copy, or not be ready, before that is an alarm: 10 to 86400 seconds. The other delays and the
	heartbeat's interval change in proportion. But before vmtwin raises an alarm during a takeover, it always waits one and a half times the
	duration that *vmtwin explain* predicts, up to 3 minutes. The value may have a unit, as in 10min. Default: 300.

# EXAMPLE

```
alert = mailto:ops@example.org
alert = https://chat.example.org/hooks/3f9a
alert = apprise:ntfys://ntfy.example.org/branch-12-7c1e
heartbeat = https://watchdog.example.org/ping/branch-12
```

# SEE ALSO

*vmtwin*(8), *vmtwin-watch*(8), *apprise*(1)
