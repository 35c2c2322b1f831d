#!/bin/sh
# Sets up one of the three machines of a new cluster: links, user, directories, configuration and unit.
# It formats and starts nothing. If it is interrupted, run it again. See docs/production.md.
set -eu

fail() {
  echo "error: $1" >&2
  exit 2
}

usage='usage: install.sh ID HOST1 HOST2 HOST3'
[ $# -eq 4 ] || fail "$usage"
id=$1 host1=$2 host2=$3 host3=$4
case $id in
  1) host=$host1 ;;
  2) host=$host2 ;;
  3) host=$host3 ;;
  *) fail "the id of this machine must be 1, 2 or 3; $usage" ;;
esac
for name in "$host1" "$host2" "$host3"; do
  case $name in '' | *[!A-Za-z0-9.-]*) fail "'$name' is no host name or IPv4 address; give one without a port" ;; esac
done
[ "$host1" != "$host2" ] && [ "$host1" != "$host3" ] && [ "$host2" != "$host3" ] || fail 'name three different hosts'
[ "$(id -u)" -eq 0 ] || fail 'run this as root'
file=/etc/quorate/server.properties
[ ! -e $file ] || fail "$file exists, so this machine is set up; edit that file, or delete it to begin again"

here=$(dirname "$(readlink -f "$0")")
package=$(readlink -f "$here/../..")
fill() {
  sed "s/@ID@/$id/; s/@HOST@/$host/g; s/@HOST1@/$host1/; s/@HOST2@/$host2/; s/@HOST3@/$host3/" "$here/$1"
}

umask 022
[ "$package" = /opt/quorate ] || ln -sfT "$package" /opt/quorate
ln -sf /opt/quorate/bin/quorate /usr/local/bin/quorate
getent passwd quorate >/dev/null || useradd --system --user-group --home-dir /var/lib/quorate --shell /usr/sbin/nologin quorate
install -d -m 750 -o quorate -g quorate /var/lib/quorate
install -d -m 700 -o quorate -g quorate /var/backups/quorate
install -d -m 750 -g quorate /etc/quorate
# A redirection into these files keeps their rights, whatever the operator's umask is.
for name in node.pem ca.crt; do
  [ -e /etc/quorate/$name ] || install -m 640 -g quorate /dev/null /etc/quorate/$name
done
install -m 644 "$here/quorate.service" /etc/systemd/system/
mkdir -p /etc/systemd/system/quorate.service.d
printf '%s\n' '[Service]' ReadWritePaths=-/var/backups/quorate >/etc/systemd/system/quorate.service.d/backups.conf
[ -s /etc/quorate/environment ] || printf '%s\n' SERVER_ARGS=server.properties KAFKA_HOME=/opt/kafka >/etc/quorate/environment
fill prometheus.yml >/etc/quorate/prometheus.yml
fill server.properties >$file.part
mv $file.part $file
echo "Wrote $file for node $id at $host."
