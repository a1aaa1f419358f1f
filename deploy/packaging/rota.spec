# The files are ready. Stripping or repacking them would invalidate the class-data archives.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w3.zstdio
%global use_source_date_epoch_as_buildtime 1
%global _buildhost localhost

Name: rota
Version: @VERSION@
Release: 1
Summary: Rolling upgrades for self-hosted clusters
License: Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0
AutoReqProv: no
Requires: @REQUIRES@
Requires: /usr/bin/find /usr/bin/setsid /usr/sbin/useradd
Recommends: acl bubblewrap iproute nftables
Suggests: restic

%description
Rota plans and runs upgrades of clustered products, node by node.
This package contains the coordinator, the agent, the command line and
their Java runtime.

%install
cp -al "%{_topdir}/root/." "%{buildroot}"

%pre -f %{_topdir}/preinst

%posttrans
# Unlike the post scriptlet, this runs after the files of the previous version are gone.
/usr/lib/rota/libexec/package-hook activate

%preun
if [ "$1" = 0 ]; then
  /usr/lib/rota/libexec/package-hook deactivate
fi

%postun
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  systemctl daemon-reload || :
fi

%files
%defattr(-,root,root,-)
%dir /etc/rota
/usr/bin/*
/usr/lib/rota
/usr/lib/systemd/system/*
/usr/share/bash-completion/completions/*
/usr/share/rota
/usr/share/zsh/site-functions/*
%doc /usr/share/doc/rota
%doc /usr/share/man/man1/*
