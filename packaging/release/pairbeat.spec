# packaging/release/rpm.ts defines the macros pairbeat_*. The files are already built, and must stay as they are.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w4.gzdio

Name: pairbeat
Version: %{pairbeat_version}
Release: %{pairbeat_release}
Summary: Two-node high-availability cluster manager
License: MIT
Group: System Environment/Daemons
Packager: Local build of Pairbeat <root@localhost>
# The private libraries must not satisfy the dependencies of other packages.
AutoReqProv: no
Requires: nftables, %{pairbeat_requires}
Recommends: iproute, iputils, logrotate, resource-agents, strace
Provides: bundled(nodejs) = %{pairbeat_node}
Conflicts: heartbeat

%description
Two hosts exchange signed messages. When one host fails, the other takes over
its addresses and services. This package includes its own JavaScript engine,
and can be installed beside Pacemaker.

%install
cp -al "%{pairbeat_tree}/." "%{buildroot}"
mv "%{buildroot}/usr/share/zsh/vendor-completions" "%{buildroot}/usr/share/zsh/site-functions"
mkdir -p "%{buildroot}/usr/share/licenses/pairbeat"
ln -s ../../../lib/pairbeat/LICENSES.txt "%{buildroot}/usr/share/licenses/pairbeat/"

%pre
[ "$1" -ne 1 ] || touch /run/pairbeat.installing

%preun
[ "$1" -ne 0 ] || /usr/lib/pairbeat/setup remove

%postun
[ ! -d /run/systemd/system ] || systemctl daemon-reload || true

%posttrans
# The files of the previous version are gone only now.
/usr/lib/pairbeat/setup configure

%files
%defattr(-,root,root,-)
%dir /etc/ha.d
%dir /etc/ha.d/resource.d
%config(noreplace) /etc/logrotate.d/pairbeat
%config(noreplace) /etc/ufw/applications.d/pairbeat
/usr/bin/*
/usr/sbin/*
/usr/lib/firewalld/services/*
/usr/lib/heartbeat
/usr/lib/pairbeat
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/*
/usr/lib/tmpfiles.d/*
/usr/libexec/heartbeat
/usr/share/bash-completion/completions/*
/usr/share/fish/vendor_completions.d/*
/usr/share/heartbeat
/usr/share/zsh/site-functions/*
%doc /usr/share/doc/pairbeat
%doc /usr/share/man/man*/*
%license /usr/share/licenses/pairbeat

%changelog
* %{pairbeat_date} Local build of Pairbeat <root@localhost> - %{version}-%{release}
- See /usr/share/doc/pairbeat/CHANGELOG.md.
