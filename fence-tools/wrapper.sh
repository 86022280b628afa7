# Runs the program that has the name of the calling script, without the options whose value is Pairbeat's placeholder.
# ipmitool then reads those secrets from the environment, and the SNMP programs from the snmp.conf in SNMPCONFPATH.
left=$#
while [ "$left" -gt 0 ]; do
	if [ "$left" -gt 1 ] && [ "$2" = pairbeat-placeholder ]; then
		case $1 in
		-P) set -- "$@" -E ;;
		-y)
			set -- "$@" -K
			# The variable holds the key's bytes as octal escapes.
			IPMI_KGKEY=$(printf %b "$IPMI_KGKEY")
			;;
		esac
		shift 2
		left=$((left - 2))
	else
		set -- "$@" "$1"
		shift
		left=$((left - 1))
	fi
done
PATH=${PATH#"${0%/*}":}
exec "$(printenv "PAIRBEAT_${0##*/}" || echo "${0##*/}")" "$@"
