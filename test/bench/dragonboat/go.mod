module dragonboat_server

go 1.19

require github.com/lni/dragonboat/v4 v4.0.0-20221229082114-168790480b9e
