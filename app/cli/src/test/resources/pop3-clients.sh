#!/bin/sh
# For Pop3Test: a real client appends the three messages of CLIENT@example.org to ./mail and deletes them.
set -eu
client=$1 plain=$2 tls=$3 ca=$4 user=$1@example.org
umask 077

case $client in
fetchmail)
    echo "poll localhost no dns protocol pop3 port $plain uidl auth password user '$user' password secret
          sslproto tls1.2+ sslcertfile '$ca' mda 'cat >> mail'" > .fetchmailrc
    fetchmail --pidfile pid --keep --fetchlimit 2 || [ $? = 13 ] # the limit was reached
    fetchmail --pidfile pid --flush
    ;;
getmail)
    # getmail misses the end of a command that ends before it has begun to wait.
    cat > getmailrc <<END
[retriever]
type = SimplePOP3SSLRetriever
server = localhost
port = $tls
ca_certs = $ca
username = $user
password = secret
[destination]
type = MDA_external
path = /bin/sh
arguments = ("-c", "cat >> '$PWD/mail'; sleep 1")
allow_root_commands = true
END
    for then in --dont-delete --delete; do
        # It would ask DNS for the name of this machine.
        python3 -c 'import runpy, socket
socket.getfqdn = lambda *_: "localhost"
runpy.run_path("/usr/bin/getmail", run_name="__main__")' --getmaildir . --new $then
    done
    ;;
mpop)
    for keep in on off; do
        mpop --host=localhost --port="$plain" --tls=on --tls-trust-file="$ca" --auth=scram-sha-256 --user="$user" \
            --passwordeval='echo secret' --delivery='mda,cat >> mail' --received-header=off --keep=$keep
    done
    ;;
curl)
    curl -sS --cacert "$ca" -u "$user:secret" --ssl-reqd "pop3://localhost:$plain/[1-3]" > mail
    curl -sS --cacert "$ca" -u "$user:secret" -X DELE -I "pop3s://localhost:$tls/[1-3]"
    ;;
poplib)
    python3 > mail <<END
import poplib, ssl, sys
pop = poplib.POP3("localhost", $plain)
pop.stls(ssl.create_default_context(cafile="$ca"))
pop.utf8()
pop.user("$user")
pop.pass_("secret")
for number, size in (map(int, line.split()) for line in pop.list()[1]):
    _, lines, octets = pop.retr(number)
    assert octets == size
    sys.stdout.buffer.write(b"\n".join(lines) + b"\n")
    pop.dele(number)
pop.quit()
END
    ;;
esac
