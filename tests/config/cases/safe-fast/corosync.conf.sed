/^\tversion: 2/a token: 1000
/model: net/a timeout: 2000\nsync_timeout: 2000
