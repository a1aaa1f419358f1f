# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# Seafile's stand-in with units, a virtual environment, MariaDB and nginx. Its libraries are behind a link.
# shellcheck source=/dev/null
. "$resources/seafile/fixture.sh"

set_up_node() {
    useradd --create-home --home-dir "$top" --groups www-data seafile
    chmod 755 "$top"
    install -d -o seafile /srv/libraries
    as_seafile mkdir -p conf python-venv/bin seahub-data/avatars
    as_seafile tar -xf /shared/seafile-server_11.0.13_x86-64.tar.gz
    as_seafile ln -s seafile-server-11.0.13 seafile-server-latest
    as_seafile ln -s /srv/libraries seafile-data
    as_seafile ln -s /usr/bin/php python-venv/bin/python3
    # shellcheck disable=SC2016 # expanded by that script
    echo "PATH=$top/python-venv/bin:"'$PATH '"$top"'/seafile-server-latest/"$1" "${@:2}"' > "$top/run_with_venv.sh"
    echo 'bind = "127.0.0.1:8000"' > "$top/conf/gunicorn.conf.py"
    printf '%s\n' '[Database]' 'ENGINE = mysql' 'HOST = 127.0.0.1' 'USER = seafile' 'PASSWD = secret' 'DB = ccnet_db' > "$top/conf/ccnet.conf"
    printf '%s\n' '[database]' 'type = mysql' 'host = 127.0.0.1' 'port = 3306' 'user = seafile' 'password = secret' 'db_name = seafile_db' > "$top/conf/seafile.conf"
    echo "DATABASES = {'default': {'NAME': 'seahub_db'}}" > "$top/conf/seahub_settings.py"
    chown -R seafile: "$top/conf"
    echo 'server { server_name files.test; location / { proxy_pass http://127.0.0.1:8000; } }' > /etc/nginx/sites-enabled/files
    systemctl enable --now mariadb nginx
    mysql -e "CREATE DATABASE ccnet_db; CREATE DATABASE seafile_db; CREATE DATABASE seahub_db;
        CREATE TABLE ccnet_db.EmailUser (email VARCHAR(190) PRIMARY KEY); CREATE TABLE seahub_db.base_filecomment (id INT PRIMARY KEY);
        CREATE TABLE seafile_db.FileHistory (name VARCHAR(190) PRIMARY KEY, body VARCHAR(64));
        GRANT ALL ON \`%\_db\`.* TO seafile@'127.0.0.1' IDENTIFIED BY 'secret'"
    with_units
}

write_data() { eventually request -X PUT -d before "$site/kv/note" && echo before | as_seafile tee seafile-data/block; }
state() { request "$site/kv/note" && cat /srv/libraries/block "$top"/conf/* && schema && id -nG seafile && systemctl is-enabled seafile seahub mariadb nginx; }
