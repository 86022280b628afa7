#!/bin/sh
# The fast path of attrd_updater, crm_attribute, crm_master, crm_node and pacemakerd. The build installs this script under each of these
# names, first in the PATH of resource agents, so that a monitor operation starts no Node.js process.
#
# A value is read from a small file that the daemon keeps in $run/known, and a change is written to the daemon's FIFO. Every other
# command line, and every one that needs an error message or a warning about its arguments, is passed to the full program (run_full).
name=${0##*/}
run=${PAIRBEAT_RUN_DIR:-/run/heartbeat}
fifo=${PAIRBEAT_STATE_DIR:-/var/lib/heartbeat}/fifo
known=$run/known

run_full() {
  self=$0
  [ ! -L "$self" ] || self=$(readlink -f "$self")
  exec "${PAIRBEAT_NODE:-node}" "${self%/*}/../bin/$name.js" "$@"
}

# Agents check the version before they call crm_node.
case "$name $*" in
  'pacemakerd -$' | 'pacemakerd --version')
    printf 'Pacemaker 2.1.5\nProvided by Pairbeat, compatible with that version\n'
    exit 0 ;;
esac

# The option letters that this script handles: those that take a value, and those that do not.
case $name in
  attrd_updater) valued=nNUvBdsSl flags=DQApq ;;
  crm_attribute) valued=nNUvdltsi flags=DGqQ ;;
  crm_master) valued=rNUvl flags=DGqQ ;;
  crm_node) valued=- flags=npq ;;
  *) run_full "$@" ;;
esac
[ -z "$CIB_file$CIB_shadow" ] || run_full "$@"

attribute='' node='' value='' task=query delay='' keep='' hidden='' quiet='' all='' lifetime='' promoted='' wait='' inset='' action='' section=''
# Applies one option: $1 is its letter, and $2 its value. It fails if the full program has to handle the option.
apply_option() {
  # attrd_updater refuses two different actions.
  case $name$1 in
    attrd_updater[UvBDQ]) [ -z "$action" ] || return 1; action=$1 ;;
    crm_attribute[vDG] | crm_master[vDG]) [ -z "$action" ] || return 1; action=$1 ;;
    # The full program refuses an option that contradicts an earlier one.
    crm_attribute[NU] | crm_master[NU]) [ "${node:-$2}" = "$2" ] || return 1 ;;
    crm_attributen | crm_masterr) [ -z "$attribute" ] || return 1 ;;
    crm_attributel | crm_masterl) [ "${lifetime:-$2}" = "$2" ] || return 1 ;;
  esac
  case $name$1 in
    attrd_updater[nN] | crm_attribute[nN] | crm_master[rNU] | crm_attributeU)
      case $1 in n) attribute=$2 ;; r) attribute=master-$2 ;; *) node=$2 ;; esac ;;
    attrd_updater[UvB] | crm_attributev | crm_masterv)
      value=$2
      [ "$task" = delete ] || task=update
      [ "$1" != B ] || keep=1 ;;
    attrd_updaterd | crm_attributed) delay=$2 ;;
    crm_attributel | crm_masterl) lifetime=$2 ;;
    crm_attributet)
      section=$2
      case $2 in nodes) apply_option l forever ;; status) apply_option l reboot ;; crm_config) ;; *) return 1 ;; esac ;;
    # The ID of the attribute set, which is needed to commit the change.
    crm_attributes) inset=$2 ;;
    attrd_updater[Sl]) case $2 in reboot | status) ;; *) return 1 ;; esac ;;
    *D) task=delete ;;
    attrd_updaterA) all=1 ;;
    attrd_updaterp) hidden=1 ;;
    attrd_updaterQ) task=query ;;
    *[qQ]) quiet=1 ;;
    *G) ;;
    *) return 1 ;;
  esac
}
if [ "$name" = crm_node ]; then
  [ $# = 1 ] || run_full "$@"
  case $1 in
    -n | --name) task=name ;;
    -i | --cluster-id) task=id ;;
    -l | --list) task=list ;;
    -p | --partition) task=partition ;;
    -q | --quorum) task=quorum ;;
    *) run_full "$@" ;;
  esac
fi
for word do
  [ "$name" != crm_node ] || break
  if [ -n "$wait" ]; then
    apply_option "$wait" "$word" || run_full "$@"
    wait=''
    continue
  fi
  case $word in
    --name=* | --attr-name=*) apply_option n "${word#*=}" || run_full "$@" ;;
    --node=* | --uname=*) apply_option N "${word#*=}" || run_full "$@" ;;
    --update=* | --attr-value=*) apply_option v "${word#*=}" || run_full "$@" ;;
    --lifetime=*) apply_option l "${word#*=}" || run_full "$@" ;;
    --type=*) apply_option t "${word#*=}" || run_full "$@" ;;
    --delay=*) apply_option d "${word#*=}" || run_full "$@" ;;
    --name | --attr-name) wait=n ;;
    --node | --uname) wait=N ;;
    --update | --attr-value) wait=v ;;
    --lifetime) wait=l ;;
    --type) wait=t ;;
    --delay) wait=d ;;
    --delete) apply_option D || run_full "$@" ;;
    --query | --get-value)
      if [ "$name" = attrd_updater ]; then apply_option Q; else apply_option G; fi || run_full "$@" ;;
    --quiet) quiet=1 ;;
    --private) [ "$name" = attrd_updater ] && hidden=1 || run_full "$@" ;;
    -p | --promotion)
      if [ "$name" = crm_attribute ]; then attribute=master-${OCF_RESOURCE_INSTANCE:-} lifetime=${lifetime:-reboot} promoted=1; continue; fi
      apply_option p || run_full "$@" ;;
    --*) run_full "$@" ;;
    -?)
      letter=${word#-}
      case $valued in *"$letter"*) wait=$letter; continue ;; esac
      case $flags in *"$letter"*) apply_option "$letter" || run_full "$@" ;; *) run_full "$@" ;; esac ;;
    *)
      # The name of the resource may follow -p.
      [ -n "$promoted" ] || run_full "$@"
      attribute=master-$word ;;
  esac
  promoted=''
done
[ -z "$wait" ] || run_full "$@"
if [ "$name" = attrd_updater ]; then
  if [ "$task" = query ]; then [ -z "$delay" ] && { [ -z "$all" ] || [ -z "$node" ]; } || run_full "$@"
  else [ -z "$all" ] || run_full "$@"; fi
  case ${delay%s} in *[!0-9]*) run_full "$@" ;; esac
fi
if [ "$name" = crm_master ] && [ -z "$attribute" ]; then attribute=master-${OCF_RESOURCE_INSTANCE:-}; fi
[ "$section" != crm_config ] || [ -z "$node$lifetime" ] || run_full "$@"
# The full program checks values that have a fixed meaning: cluster options, standby, maintenance and promotion scores.
[ "$name:$attribute:$task" != crm_attribute:standby:delete ] || run_full "$@"
if [ "$task" = update ]; then
  case $name:$attribute in
    crm_attribute:standby | crm_attribute:maintenance) run_full "$@" ;;
    crm_attribute:*) [ -n "$node$lifetime$inset" ] || run_full "$@" ;;
    crm_master:*) case ${value#[-+]} in [0-9]* | INFINITY) ;; *) run_full "$@" ;; esac ;;
  esac
fi

# The kind of attribute: transient (reboot), permanent (forever), or a cluster option (crm_config).
scope=status kind=reboot
case $name$lifetime in
  crm_attributereboot | crm_masterreboot | attrd_updater*) ;;
  crm_attributeforever | crm_masterforever | crm_master) scope=nodes kind=forever ;;
  crm_attribute) if [ -n "$node" ]; then scope=nodes kind=forever; else scope=crm_config kind=crm_config; fi ;;
  crm_node*) ;;
  *) run_full "$@" ;;
esac
# A name that cannot serve as a file name needs the full program.
case $attribute in master- | */* | *%* | .*) run_full "$@" ;; esac
[ -n "$attribute$name" ] && { [ "$name" = crm_node ] || [ -n "$attribute" ] || run_full "$@"; }
case $value in *++ | *+=* | *'
'*) run_full "$@" ;; esac
[ ${#value} -lt 2048 ] || run_full "$@"
# The full program refuses the control characters that the CIB cannot hold.
case $attribute$value in *[[:cntrl:]]*) run_full "$@" ;; esac

# Agents also run to stop resources after the daemon has died, so this script must not wait for it then.
pid=''
read -r pid 2>/dev/null <"$run/heartbeat.pid"
if [ -z "$pid" ] || [ ! -d "/proc/$pid" ]; then
  # Permanent attributes and cluster options can be read and changed without the daemon.
  [ "$kind" = reboot ] || run_full "$@"
  echo "$name: heartbeat does not run here: Connection refused" >&2
  exit 102
fi
read -r self 2>/dev/null <"$known/self" || run_full "$@"
folder=$known/$kind
[ "$kind" = crm_config ] || folder=$folder/${node:-$self}
[ "$name" = crm_node ] || [ -d "$folder" ] || run_full "$@"
file=$folder/$attribute
# Only root can read a secret. The full program decides what another user may know of it.
[ ! -e "$file" ] || [ -r "$file" ] || run_full "$@"
# The file of a change that the daemon has received but not yet committed. It has two lines: the set, and the value.
pending=''
[ "$kind" = reboot ] || pending=$run/owed${folder#"$known"}/$attribute

# Reads the pending value, or else the active one, into $found. It fails if there is neither.
read_value() {
  found=''
  if [ -n "$pending" ] && [ -e "$pending" ] && { read -r _ && IFS= read -r found; } 2>/dev/null <"$pending"; then return 0; fi
  read_active
}
read_active() {
  found=''
  [ -e "$file" ] || return 1
  { IFS= read -r found; while IFS= read -r line; do found="$found
$line"; done; } 2>/dev/null <"$file"
}

is_plain() {
  read_value
  case $found in *[!\ -~]*) return 1 ;; esac
}

print_value() {
  if [ "$name" = attrd_updater ]; then printf 'name="%s" host="%s" value="%s"\n' "$attribute" "$1" "$found"
  elif [ -n "$quiet" ]; then printf '%s\n' "$found"
  else printf 'scope=%s  name=%s value=%s\n' "$scope" "$attribute" "$found"; fi
}

case $task in
  name) printf '%s\n' "$self"; exit 0 ;;
  quorum)
    if [ -e "$known/reboot/$self/#quorum" ]; then echo 1; else echo 0; fi
    exit 0 ;;
  partition)
    read -r peer <"$known/peer"
    if [ ! -e "$known/reboot/$peer/#member" ]; then printf '%s \n' "$self"
    elif [ "$self" \< "$peer" ]; then printf '%s %s \n' "$self" "$peer"
    else printf '%s %s \n' "$peer" "$self"; fi
    exit 0 ;;
  id)
    read -r id 2>/dev/null <"$known/ids/$self" || run_full "$@"
    printf '%s\n' "$id"
    exit 0 ;;
  list)
    [ -e "$known/ids/$self" ] || run_full "$@"
    for file in "$known"/ids/*; do
      read -r id <"$file"
      node=${file##*/}
      if [ "$node" = "$self" ] || [ -e "$known/reboot/$node/#member" ]; then printf '%s %s member\n' "$id" "$node"
      else printf '%s %s lost\n' "$id" "$node"; fi
    done
    exit 0 ;;
  query)
    # The full program escapes control characters. A script gets a value alone exactly as it is.
    if [ -n "$all" ]; then
      for folder in "$known"/reboot/*; do
        file=$folder/$attribute
        is_plain || run_full "$@"
      done
    elif [ "$name" = attrd_updater ] || [ -z "$quiet" ] || [ -t 1 ]; then is_plain || run_full "$@"; fi
    if [ -n "$all" ]; then
      some=''
      for folder in "$known"/reboot/*; do
        file=$folder/$attribute
        if read_value; then print_value "${folder##*/}"; some=1; fi
      done
      [ -z "$some" ] || exit 0
    elif read_value; then print_value "${node:-$self}"; exit 0
    elif [ "$name" != attrd_updater ] && [ -n "$delay" ]; then found=$delay; print_value; exit 0; fi
    if [ "$name" = attrd_updater ]; then echo "$name: Could not query value of $attribute: attribute does not exist" >&2
    else echo 'crm_attribute: Error performing operation: No such device or address' >&2; fi
    exit 105 ;;
esac

# The daemon refuses to change the attributes that it maintains, which only the full program reports.
case $attribute in '#health'*) ;; '#'* | check-* | fail-count-* | last-failure-*) run_full "$@" ;; esac

# Most monitors set the same value every time, so exit early if nothing would change.
if [ -e "$pending" ]; then :
elif read_active; then [ "$task" = update ] && [ "$found" = "$value" ] && [ -z "$keep" ] && exit 0
elif [ "$task" = delete ]; then exit 0; fi
# Deleting from the CIB prints the ID of the deleted element, which only the full program knows.
[ "$kind" = reboot ] || [ "$task" = update ] || run_full "$@"
# The store may refuse stars as a masked secret, which only the full program reports.
[ "$kind" = reboot ] || case $value in *'******'*) run_full "$@" ;; esac

seconds=${delay%s}
case $seconds in '') ;; *[!0-9]*) run_full "$@" ;; *) delay=${seconds}000 ;; esac
[ -w "$fifo" ] || run_full "$@"
type=pbattribute
if [ "$kind" = reboot ]; then inset=''
else
  type=pbpermanent delay='' keep='' hidden=''
  if [ "$kind" = crm_config ]; then node=''; else node=${node:-$self}; fi
fi
# Another process may change the attribute again before this script sees its own value, and a retry would undo that change. So the
# daemon acknowledges each change with a receipt.
receipt=''
if [ "$kind" = reboot ] && [ "${node:-$self}" = "$self" ]; then read -r receipt _ </proc/uptime && receipt=$$-$receipt; fi
is_received() {
  [ -n "$receipt" ] && read -r receipts 2>/dev/null <"$known/reboot/.receipts" || return 1
  case " $receipts " in *" $receipt "*) ;; *) return 1 ;; esac
}
text=">>>
t=$type
name=$attribute
${node:+node=$node
}${inset:+set=$inset
}${delay:+delay=$delay
}${keep:+keep=1
}${hidden:+hidden=1
}${receipt:+receipt=$receipt
}"
[ "$task" = delete ] || text="${text}value=$value
"
# Opening the FIFO for reading and writing cannot block, even if the daemon has just died.
printf '%s<<<\n' "$text" 1<>"$fifo"

# Like the full program, this says when the peer lacks a permanent change. An agent may depend on that warning.
exit_changed() {
  if [ "$kind" != reboot ] && read -r peer <"$known/peer" && [ -n "$peer" ] && [ ! -e "$known/reboot/$peer/#member" ]; then
    echo "$name: warning: Committed on this node only, not on $peer: the peer is not a member." >&2
  fi
  exit 0
}

# Wait until the change is active. A database agent records here that it continues alone before it answers clients, so a permanent
# change must be stored on both nodes when this script exits.
spins=200 tries=0 triesMax=400
[ "$kind" = reboot ] || spins=5 triesMax=2000
# A change that was pending and is now neither pending nor active was refused. The full program reports why.
taken=''
while [ $tries -lt $triesMax ]; do
  if [ -n "$pending" ] && [ -e "$pending" ]; then taken=1
  elif read_active && [ "$task" = update ] && [ "$found" = "$value" ]; then exit_changed
  elif [ "$task" = delete ] && [ ! -e "$file" ]; then exit 0
  elif [ -n "$taken" ]; then break
  elif is_received; then exit 0; fi
  tries=$((tries + 1))
  [ $tries -lt $spins ] || sleep 0.01
done
run_full "$@"
