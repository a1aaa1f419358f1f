# shellcheck shell=bash
# Edits and clients for EjabberdHotFixIT, on a host with Debian's ejabberd.
config=/etc/ejabberd/ejabberd.yml

# patched MODULE SED-EXPRESSION: compiles the installed module with that edit into /shared/fix.
patched() (
    mkdir -p /shared/fix && cd /shared/fix || exit
    erl -noshell -eval '[Beam, Source] = init:get_plain_arguments(),
        {ok, {_, [{abstract_code, {_, Forms}}]}} = beam_lib:chunks(Beam, [abstract_code]),
        file:write_file(Source, unicode:characters_to_binary([erl_pp:form(F, [{linewidth, 200}]) || F <- Forms, element(1, F) =/= eof])),
        halt().' -extra "$(dpkg --listfiles ejabberd | grep -m 1 "/ebin/$1.beam")" original
    sed -E "$2" original > "$1.erl"
    ! cmp -s original "$1.erl" && erlc +debug_info -W0 "$1.erl"
)

# refusing_after SECONDS: an ejabberd_auth that refuses every password from that long after its first check.
refusing_after() {
    patched ejabberd_auth "s/^check_password_with_authmodule\(User, AuthzId, Server, Password, Digest, DigestGen\) ->/& \
        Now = erlang:monotonic_time(second), First = persistent_term:get(first, Now), persistent_term:put(first, First), Now < First + $1 andalso/"
}

# session HOST PASSWORD: logs in as ada, and sends presence and a message.
session() {
    local stream="<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='localhost'>" part
    for part in "$stream" "<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='PLAIN'>$(printf '\0ada\0%s' "$2" | base64)</auth>" "$stream" \
        "<iq type='set' id='b'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'/></iq>" \
        "<presence/><message to='ada@localhost'><body>private words</body></message>" "</stream:stream>"; do
        printf %s "$part" && sleep 0.2
    done | timeout 5 openssl s_client -quiet -connect "$1:5222" -starttls xmpp -xmpphost localhost 2> /dev/null
}

# Not from loopback: during a lock-out, mod_fail2ban would ban the address that the test's own logins use.
users() {
    while sleep 0.5; do session "$HOSTNAME" secret > /dev/null || :; done
}

# Wrong passwords, broken XML, and noise on the ports for TLS and HTTP.
strangers() {
    local host port
    while sleep 0.5; do
        for host in n1 n2 n3; do
            session "$host" "wrong-$RANDOM" > /dev/null || :
            for port in 5222 5269 5280 5443; do
                { printf '<a></b>GET /%s\r\n\r\n' "$RANDOM" && head -c 200 /dev/urandom; } 2> /dev/null > "/dev/tcp/$host/$port" || :
            done
        done
    done
}

# certificate NAMES: replaces the server's.
certificate() {
    openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=localhost -addext "subjectAltName=$1" -keyout /tmp/key -out /tmp/certificate 2> /dev/null
    cat /tmp/key /tmp/certificate > /etc/ejabberd/ejabberd.pem
}

edit() { sed -i -zE "$1" "$config"; }
