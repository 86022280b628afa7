#!/bin/sh
# attrd_updater, crm_attribute, crm_master, crm_node and pacemakerd for agents that call them in their monitors: a value is read from a
# small file of the daemon, a change goes into its FIFO, and no other program is started. cibadmin -Q and crm_mon -1 are answered by the
# planner, which has the configuration. What is not understood here is for the whole program.
name=${0##*/}
run=${PAIRBEAT_RUN_DIR:-/run/heartbeat}
fifo=${PAIRBEAT_STATE_DIR:-/var/lib/heartbeat}/fifo
known=$run/known

whole() {
  self=$0
  [ ! -L "$self" ] || self=$(readlink -f "$self")
  exec "${PAIRBEAT_NODE:-node}" "${self%/*}/../bin/$name.js" "$@"
}

# Agents ask for the version before they ask for the name of the node.
case "$name $*" in
  'pacemakerd -$' | 'pacemakerd --version')
    printf 'Pacemaker 2.1.5\nProvided by Pairbeat, compatible with that version\n'
    exit 0 ;;
esac

# The planner writes the answer into a file with the number of this process.
ask() {
  asked=$run/asked
  read -r pid 2>/dev/null <"$run/heartbeat.pid"
  [ -n "$pid" ] && [ -d "/proc/$pid" ] && [ -w "$asked/questions" ] && [ ! -e "$asked/$$" ] && [ -z "$CIB_shadow" ] || whole "$@"
  # It may be a pipe, which is read only once.
  if [ -n "$CIB_file" ]; then
    (umask 077 && cat "$CIB_file" >"$asked/$$.cib") || whole "$@"
    CIB_file=$asked/$$.cib
  fi
  printf '%s\n' "$$ $name $*" 1<>"$asked/questions"
  tries=0
  while [ $tries -lt 200 ]; do
    [ ! -e "$asked/$$" ] || exec cat "$asked/$$"
    tries=$((tries + 1))
    sleep 0.01
  done
  whole "$@"
}
case "$name $*" in
  'cibadmin -Q' | 'cibadmin --query') [ -z "$CIB_file" ] || whole "$@"; ask "$@" ;;
  'crm_mon -1' | 'crm_mon -1 --output-as=xml' | 'crm_mon -1 --as-xml' | 'crm_mon -1 -X') ask "$@" ;;
esac

# Letters of options that have a value, and of those that have none.
case $name in
  attrd_updater) valued=nNUvBdsSl flags=DQApq ;;
  crm_attribute) valued=nNUvdltsi flags=DGqQ ;;
  crm_master) valued=rNUvl flags=DGqQ ;;
  crm_node) valued=- flags=npq ;;
  *) whole "$@" ;;
esac
[ -z "$CIB_file$CIB_shadow" ] || whole "$@"

attribute='' node='' value='' task=query delay='' keep='' hidden='' quiet='' all='' lifetime='' promoted='' wait='' inset=''
take() {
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
      case $2 in nodes) lifetime=forever ;; status) lifetime=reboot ;; crm_config) ;; *) return 1 ;; esac ;;
    # The set in which an option lies: for a commit.
    crm_attributes) inset=$2 ;;
    attrd_updater[sSl]) ;;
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
  [ $# = 1 ] || whole "$@"
  case $1 in
    -n | --name) task=name ;;
    -i | --cluster-id) task=id ;;
    -l | --list) task=list ;;
    -p | --partition) task=partition ;;
    -q | --quorum) task=quorum ;;
    *) whole "$@" ;;
  esac
fi
for word do
  [ "$name" != crm_node ] || break
  if [ -n "$wait" ]; then
    take "$wait" "$word" || whole "$@"
    wait=''
    continue
  fi
  case $word in
    --name=* | --attr-name=*) take n "${word#*=}" || whole "$@" ;;
    --node=* | --uname=*) take N "${word#*=}" || whole "$@" ;;
    --update=* | --attr-value=*) take v "${word#*=}" || whole "$@" ;;
    --lifetime=*) take l "${word#*=}" || whole "$@" ;;
    --type=*) take t "${word#*=}" || whole "$@" ;;
    --delay=*) take d "${word#*=}" || whole "$@" ;;
    --name | --attr-name) wait=n ;;
    --node | --uname) wait=N ;;
    --update | --attr-value) wait=v ;;
    --lifetime) wait=l ;;
    --type) wait=t ;;
    --delay) wait=d ;;
    --delete) take D || whole "$@" ;;
    --query | --get-value) [ "$name" = attrd_updater ] && task=query ;;
    --quiet) quiet=1 ;;
    -p | --promotion)
      if [ "$name" = crm_attribute ]; then attribute=master-${OCF_RESOURCE_INSTANCE:-} lifetime=${lifetime:-reboot} promoted=1; continue; fi
      take p || whole "$@" ;;
    --*) whole "$@" ;;
    -?)
      letter=${word#-}
      case $valued in *"$letter"*) wait=$letter; continue ;; esac
      case $flags in *"$letter"*) take "$letter" || whole "$@" ;; *) whole "$@" ;; esac ;;
    *)
      # The resource may stand behind -p.
      [ -n "$promoted" ] || whole "$@"
      attribute=master-$word ;;
  esac
  promoted=''
done
[ -z "$wait" ] || whole "$@"
if [ "$name" = crm_master ] && [ -z "$attribute" ]; then attribute=master-${OCF_RESOURCE_INSTANCE:-}; fi

# Where it is kept: until the node leaves, in its configuration, or among the options of the cluster.
scope=status kind=reboot
case $name$lifetime in
  crm_attributereboot | crm_masterreboot | attrd_updater*) ;;
  crm_attributeforever | crm_masterforever | crm_master) scope=nodes kind=forever ;;
  crm_attribute) if [ -n "$node" ]; then scope=nodes kind=forever; else scope=crm_config kind=crm_config; fi ;;
  crm_node*) ;;
  *) whole "$@" ;;
esac
# An odd name is for the whole program.
case $attribute in master- | */* | *%* | .*) whole "$@" ;; esac
[ -n "$attribute$name" ] && { [ "$name" = crm_node ] || [ -n "$attribute" ] || whole "$@"; }
case $value in *++ | *+=* | *'
'*) whole "$@" ;; esac
[ ${#value} -lt 2048 ] || whole "$@"

# Agents are stopped also when the daemon has died: nothing may wait for it then.
pid=''
read -r pid 2>/dev/null <"$run/heartbeat.pid"
if [ -z "$pid" ] || [ ! -d "/proc/$pid" ]; then
  # What is configured can be read and changed all the same.
  [ "$kind" = reboot ] || whole "$@"
  echo "$name: heartbeat does not run here: Connection refused" >&2
  exit 102
fi
read -r self 2>/dev/null <"$known/self" || whole "$@"
folder=$known/$kind
[ "$kind" = crm_config ] || folder=$folder/${node:-$self}
[ "$name" = crm_node ] || [ -d "$folder" ] || whole "$@"
file=$folder/$attribute
# What has been handed over and is not committed yet: the set, and the value.
owed=''
[ "$kind" = reboot ] || owed=$run/owed${folder#"$known"}/$attribute

# The value in the file, lines and all; fails when there is none.
look() {
  found=''
  if [ -n "$owed" ] && [ -e "$owed" ] && { read -r _ && IFS= read -r found; } 2>/dev/null <"$owed"; then return 0; fi
  inForce
}
inForce() {
  found=''
  [ -e "$file" ] || return 1
  { IFS= read -r found; while IFS= read -r line; do found="$found
$line"; done; } 2>/dev/null <"$file"
}

say() {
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
    read -r id 2>/dev/null <"$known/ids/$self" || whole "$@"
    printf '%s\n' "$id"
    exit 0 ;;
  list)
    [ -e "$known/ids/$self" ] || whole "$@"
    for file in "$known"/ids/*; do
      read -r id <"$file"
      node=${file##*/}
      if [ "$node" = "$self" ] || [ -e "$known/reboot/$node/#member" ]; then printf '%s %s member\n' "$id" "$node"
      else printf '%s %s lost\n' "$id" "$node"; fi
    done
    exit 0 ;;
  query)
    if [ -n "$all" ]; then
      some=''
      for folder in "$known"/reboot/*; do
        file=$folder/$attribute
        if look; then say "${folder##*/}"; some=1; fi
      done
      [ -z "$some" ] || exit 0
    elif look; then say "${node:-$self}"; exit 0
    elif [ "$name" != attrd_updater ] && [ -n "$delay" ]; then found=$delay; say; exit 0; fi
    if [ "$name" = attrd_updater ]; then echo "$name: Could not query value of $attribute: attribute does not exist" >&2
    else echo 'crm_attribute: Error performing operation: No such device or address' >&2; fi
    exit 105 ;;
esac

# There is nothing to change: most monitors say the same again and again.
if [ -e "$owed" ]; then :
elif inForce; then [ "$task" = update ] && [ "$found" = "$value" ] && [ -z "$keep" ] && exit 0
elif [ "$task" = delete ]; then exit 0; fi
# What is taken out of the configuration is named by its id.
[ "$kind" = reboot ] || [ "$task" = update ] || whole "$@"

seconds=${delay%s}
case $seconds in '') ;; *[!0-9]*) whole "$@" ;; *) delay=${seconds}000 ;; esac
[ -w "$fifo" ] || whole "$@"
type=pbattribute
if [ "$kind" = reboot ]; then inset=''
else
  type=pbpermanent delay='' keep='' hidden=''
  if [ "$kind" = crm_config ]; then node=''; else node=${node:-$self}; fi
fi
# Somebody else may change it again before this has seen it, and must not be undone. So the daemon says that it has taken this.
receipt=''
if [ "$kind" = reboot ] && [ "${node:-$self}" = "$self" ]; then read -r receipt _ </proc/uptime && receipt=$$-$receipt; fi
isReceived() {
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
# Opened for both, it does not wait for a reader that has just died.
printf '%s<<<\n' "$text" 1<>"$fifo"

# A database that goes on alone says so here before it answers its clients: what lasts has to be on both nodes when this ends.
spins=200 tries=0 triesMax=400
[ "$kind" = reboot ] || spins=5 triesMax=2000
# What was taken and is neither owed nor in force any more was refused: the whole program says why.
taken=''
while [ $tries -lt $triesMax ]; do
  if [ -n "$owed" ] && [ -e "$owed" ]; then taken=1
  elif inForce && [ "$task" = update ] && [ "$found" = "$value" ]; then exit 0
  elif [ "$task" = delete ] && [ ! -e "$file" ]; then exit 0
  elif [ -n "$taken" ]; then break
  elif isReceived; then exit 0; fi
  tries=$((tries + 1))
  [ $tries -lt $spins ] || sleep 0.01
done
whole "$@"
