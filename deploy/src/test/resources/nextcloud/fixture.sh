# shellcheck shell=bash
# Installs and inspects a real Nextcloud on a bookworm-nextcloud host. Nothing here prepares the host for Rota.
root=/var/www/nextcloud
password='a:b"c\d #e'

occ() { runuser -u www-data -- php $root/occ "$@"; }

# dav FILE [CURL-OPTION]...
dav() {
    curl -fsSk --connect-to ::127.0.0.1: -u admin:for-this-test-only "${@:2}" "$(cat /srv/site)/remote.php/dav/files/admin/$1"
}

layout() { (cd $root && ls -A . apps config && cat .htaccess .user.ini && occ app:list); }

# A virtual host with TLS beside Debian's default site, and the users' files outside the installation.
nginx_with_postgresql() {
    echo https://cloud.test > /srv/site
    cat > /etc/nginx/sites-enabled/cloud <<END
server { listen 80; server_name cloud.test; return 301 https://\$server_name\$request_uri; }
server {
    listen 443 ssl;
    server_name cloud.test;
    include snippets/snakeoil.conf;
    root $root;
    location ~ \.php(\$|/) { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php8.2-fpm.sock; }
    location / { try_files \$uri /index.php\$request_uri; }
}
END
    systemctl start nginx postgresql@15-main
    (cd / && runuser -u postgres -- psql -qv ON_ERROR_STOP=1 -c "CREATE USER cloud PASSWORD '$password'" \
        -c "CREATE DATABASE files OWNER cloud TEMPLATE template0 ENCODING 'UTF8'")
    install -d -o www-data -m 750 /srv/cloud-files
    options=(--database pgsql --database-host localhost:5432 --data-dir /srv/cloud-files)
}

# A sub-directory of the default site.
apache_with_mariadb() {
    echo http://cloud.test/nextcloud > /srv/site
    printf '%s\n' "Alias /nextcloud $root/" "<Directory $root/>" 'AllowOverride All' '</Directory>' > /etc/apache2/conf-enabled/nextcloud.conf
    a2enmod proxy_fcgi rewrite headers && a2enconf php8.2-fpm
    systemctl start apache2 mariadb
    mysql -e "CREATE DATABASE files; GRANT ALL ON files.* TO cloud@localhost IDENTIFIED BY '${password//\\/\\\\}'"
    options=(--database mysql --database-host localhost)
}

# set_up ARCHIVE nginx_with_postgresql|apache_with_mariadb [COMMAND]...: the command adds to the configuration.
# PHP never looks for changed code, as the vendor's tuning guide suggests.
set_up() {
    local options
    tar -C /var/www -xf "$1"
    echo opcache.validate_timestamps=0 > /etc/php/8.2/fpm/conf.d/99-cache.ini
    echo memory_limit=512M >> /etc/php/8.2/fpm/conf.d/99-cache.ini
    "$2"
    cat > $root/config/config.php <<END
<?php \$CONFIG = ['appstoreenabled' => false, 'has_internet_connection' => false, 'updatechecker' => false, 'setup_create_db_user' => false,
  'proxy' => '127.0.0.1:80', 'skeletondirectory' => '', 'overwrite.cli.url' => '$(cat /srv/site)', 'htaccess.RewriteBase' => '/nextcloud'];
END
    "${@:3}"
    chown -R www-data: $root
    occ maintenance:install "${options[@]}" --database-name files --database-user cloud --database-pass "$password" \
        --admin-user admin --admin-pass for-this-test-only
    occ config:system:set trusted_domains 1 --value=cloud.test
    occ maintenance:update:htaccess
    systemctl start php8.2-fpm
    dav M%C3%BCller.txt -X PUT -d before
    # The first page creates a cache directory, and a second request at that moment would fail.
    curl -fsSk --connect-to ::127.0.0.1: -o /dev/null "$(cat /srv/site)/index.php/login"
}

# test_account Bearer|Basic: creates the account rota with an app password and a file, and prints the options of 'rota-agent join' for it.
test_account() {
    local secret
    OC_PASS=Only-For-This-Test-4711 occ user:add --password-from-env rota > /dev/null
    secret=$(occ user:add-app-password --no-interaction rota | tail -n 1)
    echo "$secret" > /srv/app-password
    curl -fsSk --connect-to ::127.0.0.1: -u "rota:$secret" -X PUT -d smoke "$(cat /srv/site)/remote.php/webdav/smoke%20test.txt"
    [ "$1" = Bearer ] || secret=$(printf %s "rota:$secret" | base64 -w 0)
    echo "--parameter 'test_authorization=$1 $secret' --parameter 'test_file=smoke test.txt'"
}

# A view occupies the name of a table of Nextcloud 30, so its migration fails halfway.
break_migration() {
    mysql files -e 'CREATE VIEW oc_taskprocessing_tasks AS SELECT 1'
}

# customize MAJOR: the app "outdated" declares that it is incompatible. "crashing" does not, and has a fatal error on the next major.
customize() {
    local app
    for app in "outdated:$1" crashing:99 working:99; do
        mkdir -p "$root/apps/${app%:*}"/{appinfo,lib/AppInfo}
        echo "<info><id>${app%:*}</id><name>${app%:*}</name><version>1.0.0</version>
            <dependencies><nextcloud min-version='$1' max-version='${app#*:}'/></dependencies></info>" > "$root/apps/${app%:*}/appinfo/info.xml"
    done
    sed "s/MAJOR/$1/" > $root/apps/crashing/lib/AppInfo/Application.php <<'END'
<?php
namespace OCA\Crashing\AppInfo;
class Application extends \OCP\AppFramework\App implements \OCP\AppFramework\Bootstrap\IBootstrap {
  function __construct() { parent::__construct('crashing'); }
  function register($context): void {}
  function boot($context): void {
    if (\OCP\Util::getVersion()[0] > MAJOR) { eval('class Incomplete implements \Countable {}'); }
  }
}
END
    chown -R www-data: $root/apps
    occ app:enable outdated crashing working
    echo upload_max_filesize=16G >> $root/.user.ini
    sed -i -e '1i Header set X-Above local' -e "\$a Header set X-Below local" $root/.htaccess
}

# Storages

# start_s3: SeaweedFS, from /shared/weed.
start_s3() {
    mkdir /srv/s3
    echo '{"identities": [{"name": "cloud", "credentials": [{"accessKey": "key", "secretKey": "only-for-this-test"}], "actions": ["Admin"]}]}' > /srv/s3.json
    install /shared/weed /srv/weed
    systemd-run --quiet /srv/weed server -dir=/srv/s3 -ip=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=16 -volume.max=100 \
        -s3 -s3.config=/srv/s3.json
    timeout 90 sh -c 'until curl -so /dev/null http://127.0.0.1:8333; do sleep 1; done'
}

# in_bucket objectstore|objectstore_multibucket
in_bucket() {
    [ -e /srv/s3 ] || start_s3
    cat > $root/config/s3.config.php <<END
<?php \$CONFIG = ['$1' => ['class' => 'OC\Files\ObjectStore\S3', 'arguments' => ['bucket' => 'cloud', 'num_buckets' => 8, 'hostname' => '127.0.0.1',
  'port' => 8333, 'use_ssl' => false, 'use_path_style' => true, 'key' => 'key', 'secret' => 'only-for-this-test']]];
END
}

# The folders disk and s3. Nextcloud does not look for changes in them.
add_external_storages() {
    install -d -o www-data /srv/disk
    occ app:enable files_external
    occ files_external:create disk local null::null -c datadir=/srv/disk
    occ files_external:create s3 amazons3 amazons3::accesskey -c bucket=external -c hostname=127.0.0.1 -c port=8333 -c use_ssl=false \
        -c use_path_style=true -c key=key -c secret=only-for-this-test
    occ files_external:option 1 filesystem_check_changes 0
    occ files_external:option 2 filesystem_check_changes 0
}

# write_files FOLDER...
write_files() {
    local folder name
    for folder; do
        dav "$folder" -X MKCOL
        for name in kept longer same-size deleted moved; do dav "$folder/$name" -X PUT -d "old $name"; done
    done
}

# change_files FOLDER...
change_files() {
    local folder
    for folder; do
        dav "$folder/longer" -X PUT -d 'a new text that is much longer than the old'
        dav "$folder/same-size" -X PUT -d 'new same-size'
        dav "$folder/deleted" -X DELETE
        dav "$folder/moved" -X MOVE -H "Destination: $(cat /srv/site)/remote.php/dav/files/admin/$folder/renamed"
        dav "$folder/added" -X PUT -d 'new added'
    done
    dav ../../trashbin/admin/trash -X DELETE
}

# property NAME PATH: of a file, or of a folder and its entries.
property() { dav "$2" -X PROPFIND -H 'Depth: 1' | grep -oP "(?<=<d:$1>)[^<]*"; }

# read_files FOLDER: prints NAME=CONTENT for each file that is listed, and fails if one does not open or has another size than listed.
read_files() {
    local name content
    for name in $(property href "$1" | sed '1d; s,.*/,,' | sort); do
        content=$(dav "$1/$name") && [ "${#content}" = "$(property getcontentlength "$1/$name")" ] || return
        echo "$name=$content"
    done
}

# The keys and ETags of the bucket's objects.
objects() {
    # shellcheck disable=SC2016 # PHP code
    php -r 'require "$argv[1]/3rdparty/autoload.php";
        $s3 = new Aws\S3\S3Client(["endpoint" => "http://127.0.0.1:8333", "use_path_style_endpoint" => true, "region" => "eu-west-1", "version" => "latest",
            "credentials" => ["key" => "key", "secret" => "only-for-this-test"]]);
        foreach ($s3->getIterator("ListObjects", ["Bucket" => "cloud"]) as $object) { echo $object["Key"], " ", $object["ETag"], "\n"; }' -- $root
}

# Those of them that hold the users' files now. Nextcloud itself replaces others, such as cached scripts.
objects_of_files() {
    mysql files -Ne "SELECT concat('urn:oid:', fileid, ' ') FROM oc_filecache WHERE path LIKE 'files/%'" > /srv/keys
    objects | grep -Ff /srv/keys
}
