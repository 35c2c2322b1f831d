#!/bin/sh
# Sets up one machine of a new cluster: links, user, directories, configuration and unit.
# It formats and starts nothing. If it is interrupted, run it again. See docs/production.md.
set -eu

usage='usage: install.sh [--role controller|broker|both] [--host HOST] [--rack RACK] [--print] ID VOTER...
  ID       the id of this node: 1 for the first voter, and so on. A broker alone has any higher id.
  VOTER    the hosts of the three or five controllers, in the same order on all machines
  --role   what this node runs (default: both)
  --host   the name of this machine; a broker alone needs it
  --rack   its zone or rack
  --print  only print its server.properties'

fail() {
  echo "error: $1" >&2
  exit 2
}

role='' host='' rack='' print=''
while [ $# -gt 0 ]; do
  case $1 in
    --role | --host | --rack) [ -n "${2:-}" ] || fail "$1 needs a value" ;;
  esac
  case $1 in
    --role) role=$2 && shift ;;
    --host) host=$2 && shift ;;
    --rack) rack=$2 && shift ;;
    --print) print=yes ;;
    --help) echo "$usage" && exit ;;
    -*) fail "$1 is no option; $usage" ;;
    *) break ;;
  esac
  shift
done
[ $# -eq 4 ] || [ $# -eq 6 ] || fail "give the options first, then an id, and three or five voters; $usage"
id=$1
shift
case $id in '' | 0* | *[!0-9]* | ??????????*) fail "'$id' is no id; give a number from 1 to 999999999" ;; esac
case $rack in *[!A-Za-z0-9._-]*) fail "the rack '$rack' may have only letters, digits, '.', '_' and '-'" ;; esac
for name in "$@" "${host:-$1}"; do
  case $name in '' | -* | *[!A-Za-z0-9.-]*) fail "'$name' is no host name or IPv4 address; give one without a port" ;; esac
done

number=0 voters='' users='' targets='' voter_host=''
for name in "$@"; do
  number=$((number + 1))
  case $voters in *"@$name:"*) fail "$name is named twice; give each voter a host of its own" ;; esac
  [ "$number" != "$id" ] || voter_host=$name
  voters=${voters:+$voters,}$number@$name:9093
  users="${users}User:CN=controller-$number;"
  targets="${targets:+$targets, }'$name:9190'"
done
case ${role:-both} in
  controller | both)
    [ -n "$voter_host" ] || fail "the id of a voter is from 1 to $#; for a broker alone, give --role broker"
    [ "${host:=$voter_host}" = "$voter_host" ] || fail "voter $id is $voter_host, but this machine is $host"
    ;;
  broker)
    [ -z "$voter_host" ] || fail "the ids 1 to $# belong to the voters; give a broker alone a higher one"
    [ -n "$host" ] || fail 'give the name of this machine with --host'
    case $voters in *"@$host:"*) fail "$host is a voter; give it --role both, and that voter's id" ;; esac
    ;;
  *) fail "'$role' is no role; allowed: controller, broker, both" ;;
esac

here=$(dirname "$(readlink -f "$0")")
package=$(readlink -f "$here/../..")

# The template is the file of one of three combined nodes.
properties() {
  case $role in
    controller) own='s/^process.roles=.*/process.roles=controller/; s|^listeners=.*|listeners=CONTROLLER://:9093|
      /^advertised.listeners=/d; /^listener.name.clients/d' ;;
    broker) own='s/^process.roles=.*/process.roles=broker/; s|CONTROLLER://:9093,||; /^quorate.backup/d; /^quorate.policies/d' ;;
    *) own='' ;;
  esac
  sed -e "$own" -e "s/^controller.quorum.voters=.*/controller.quorum.voters=$voters/; s/@ID@/$id/; s/@HOST@/$host/g
    s/^super.users=.*/super.users=${users}User:CN=admin/" "$here/server.properties"
  [ -z "$rack" ] || printf '\nbroker.rack=%s\n' "$rack"
}

if [ -n "$print" ]; then
  properties
  exit
fi
[ "$(id -u)" -eq 0 ] || fail 'run this as root'
file=/etc/quorate/server.properties
[ ! -e $file ] || fail "$file exists, so this machine is set up; edit that file, or delete it to begin again"

umask 022
[ "$package" = /opt/quorate ] || ln -sfT "$package" /opt/quorate
ln -sf /opt/quorate/bin/quorate /usr/local/bin/quorate
getent passwd quorate >/dev/null || useradd --system --user-group --home-dir /var/lib/quorate --shell /usr/sbin/nologin quorate
install -d -m 750 -o quorate -g quorate /var/lib/quorate
[ "$role" = broker ] || install -d -m 700 -o quorate -g quorate /var/backups/quorate
install -d -m 750 -g quorate /etc/quorate
# A redirection into these files keeps their rights, whatever the operator's umask is.
for name in node.pem ca.crt; do
  [ -e /etc/quorate/$name ] || install -m 640 -g quorate /dev/null /etc/quorate/$name
done
install -m 644 "$here/quorate.service" /etc/systemd/system/
mkdir -p /etc/systemd/system/quorate.service.d
printf '%s\n' '[Service]' ReadWritePaths=-/var/backups/quorate >/etc/systemd/system/quorate.service.d/backups.conf
[ -s /etc/quorate/environment ] || printf '%s\n' SERVER_ARGS=server.properties KAFKA_HOME=/opt/kafka >/etc/quorate/environment
sed "s/@TARGETS@/$targets/" "$here/prometheus.yml" >/etc/quorate/prometheus.yml
properties >$file.part
mv $file.part $file
echo "Wrote $file for node $id at $host."
[ -z "$role" ] || echo 'Before it joins a cluster that was set up with 0.8.0 or earlier, see "Add a broker" in docs/production.md.'
