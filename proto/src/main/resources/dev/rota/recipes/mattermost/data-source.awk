# Translates a data source of Go's drivers into environment variables for psql or mysql: awk -v driver=postgres|mysql.
# Options that only the drivers know are dropped, because the clients reject them.

# Removes a prefix from the input and returns it without its first `left` and last `right` characters.
function take(pattern, left, right,    part) {
  if (!match($0, "^" pattern)) return ""
  part = substr($0, 1 + left, RLENGTH - left - right)
  $0 = substr($0, RLENGTH + 1)
  return part
}

function digit(character) { return index("123456789abcdef", tolower(character)) }

function decode(text,    result) {
  while (match(text, /%[0-9a-fA-F][0-9a-fA-F]/)) {
    result = result substr(text, 1, RSTART - 1) sprintf("%c", 16 * digit(substr(text, RSTART + 1, 1)) + digit(substr(text, RSTART + 2, 1)))
    text = substr(text, RSTART + 3)
  }
  return result text
}

function host() { return /^\[/ ? take("[^]]*]", 1, 1) : take("[^:/?)]*") }

function option(name, value) {
  if (value == "") return
  if (name == "dbname") name = "database"
  if (name == "search_path") {
    gsub(/ /, "", value)
    print "PGOPTIONS=-csearch_path=" value
  } else if (name ~ /^(host|port|database|user|password|passfile|options|target_session_attrs|ssl(mode|cert|key|rootcert))$/) {
    gsub(/_/, "", name)
    print "PG" toupper(name) "=" value
  }
}

function postgres_url(    name) {
  if ($0 ~ "^[^/?]*@") {
    option("user", decode($0 ~ "^[^/?]*:[^/?]*@" ? take("[^:]*:", 0, 1) : take("[^/?]*@", 0, 1)))
    option("password", decode(take("[^/?]*@", 0, 1)))
  }
  option("host", decode(host()))
  option("port", take(":[0-9]*", 1))
  option("dbname", decode(take("/[^?]*", 1)))
  gsub(/\+/, " ")
  while (take("[?&]") != "") {
    name = take("[^=&]*")
    option(name, decode(take("=[^&]*", 1)))
  }
}

function postgres_keywords(    name, value, end) {
  while ((name = take(" *[A-Za-z_.]+ *= *")) != "") {
    gsub(/[ =]/, "", name)
    end = take("'") == "" ? " " : "'"
    value = ""
    while (length($0) && take(end) == "") value = value (/^\\./ ? take("..", 1) : take("."))
    option(name, value)
  }
}

# USER:PASSWORD@tcp(HOST:PORT)/DATABASE?OPTIONS, where the password is not encoded.
function mysql() {
  take("mysql://")
  print "MYSQL_USER=" (/^[^(]*:.*@/ ? take("[^:]*:", 0, 1) : take(".*@", 0, 1))
  print "MYSQL_PWD=" take(".*@", 0, 1)
  if (take("unix[(]") != "") {
    print "MYSQL_PROTOCOL=socket\nMYSQL_UNIX_PORT=" take("[^)]*")
  } else {
    take("tcp[46]?[(]?")
    print "MYSQL_PROTOCOL=tcp\nMYSQL_HOST=" ($0 ~ "^[:/)]" ? "127.0.0.1" : host())
    print "MYSQL_TCP_PORT=" (/^:/ ? take(":[0-9]*", 1) : 3306)
  }
  take("[)]")
  print "MYSQL_DATABASE=" take("/[^?]*", 1)
  if (/[?&]tls=/ && !/[?&]tls=false/) print "MYSQL_TLS=yes"
  if (/[?&]tls=/ && !/[?&]tls=(false|skip-verify|preferred)/) print "MYSQL_VERIFY=yes"
  take("[?].*")
}

!NF { exit 1 }
{
  if (driver == "mysql") mysql()
  else if (take("postgres(ql)?://") != "") postgres_url()
  else postgres_keywords()
  exit (NF > 0)
}
