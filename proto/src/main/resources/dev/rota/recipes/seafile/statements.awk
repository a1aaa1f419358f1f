# Follows Seafile's upgrade SQL through a model of the schema, without running it.
#
#   awk -f statements.awk - 'RS=;' database=NAME FILE [database=NAME FILE]...
#
# Standard input is the server's version, then "database TAB table TAB column" for each column. Prints one line for each table or column
# that a statement needs and will not find. Like Seafile's helper, it ends a statement at every semicolon.
#
#   -v optional=REGEX   tables that may be missing
#   -v suffix=TEXT      also writes each FILE, corrected for this server, to its name plus this suffix

BEGIN { FS = "\t" }
NR == 1 { mariadb = /MariaDB/; next }
RS != ";" { table = $1 "." tolower($2); columns[table] = columns[table] " " tolower($3) " "; next }
{
  statement = without_comments($0)
  corrected = follow(statement)
  if (suffix != "") printf "%s;", (corrected == statement ? $0 : "\n" corrected) > (FILENAME suffix)
}

function without_comments(text) {
  text = "\n" text
  gsub(/\/\*([^*]|\*+[^*\/])*\*+\//, " ", text)
  gsub(/(\n[ \t]*(--|#)|[ \t]-- )[^\n]*/, " ", text)
  return text
}

# Consumes these keywords if `rest` starts with them.
function take(keywords) {
  gsub(/ /, "[ \t\r\n]+", keywords)
  if (!match(tolower(rest) " ", "^[ \t\r\n]*(" keywords ")[^a-z0-9_$]")) return 0
  rest = substr(rest, RLENGTH)
  return 1
}

function take_name(    name) {
  if (!match(rest, /^[ \t\r\n]*(`[^`]+`|[A-Za-z0-9_$]+)/)) return ""
  name = substr(rest, 1, RLENGTH)
  rest = substr(rest, RLENGTH + 1)
  gsub(/^[ \t\r\n]+|`/, "", name)
  return name
}

function take_table() { table_name = take_name(); table = database "." tolower(table_name) }
function take_key() { return take("index|key|unique|primary|fulltext|spatial|foreign|constraint|check|partition") }

# Splits at commas outside quotes and parentheses, up to a closing parenthesis without a partner.
function split_list(text, items,    count, i, c, depth, quote) {
  items[count = 1] = ""
  for (i = 1; i <= length(text); i++) {
    c = substr(text, i, 1)
    if (quote != "") {
      if (c == "\\") c = c substr(text, ++i, 1)
      else if (c == quote) quote = ""
    } else if (c ~ /['"`]/) quote = c
    else if (c == "(") depth++
    else if (c == ")" && --depth < 0) break
    else if (c == "," && !depth) { items[++count] = ""; continue }
    items[count] = items[count] c
  }
  return count
}

function has(column) { return index(columns[table], " " tolower(column) " ") }
function add(column) { if (!has(column)) columns[table] = columns[table] " " tolower(column) " " }
function drop(column,    at) {
  if ((at = has(column))) columns[table] = substr(columns[table], 1, at) substr(columns[table], at + length(column) + 2)
}

function report(missing) { if (!reported[missing]++) print "the " missing " does not exist, and " FILENAME " needs it" }

function require_table() {
  if (columns[table] == "" && rest !~ /^\./ && table_name !~ "^(" optional ")$") report("table " database "." table_name)
}

# The column "*" marks a table whose columns the model does not know.
function require_column(column) {
  if (column != "" && columns[table] != "" && !has("*") && !has(column)) report("column " database "." table_name "." column)
}

function require_key_columns(    items, count, i) {
  if (!sub(/^[^(]*\(/, "", rest)) return
  count = split_list(rest, items)
  for (i = 1; i <= count; i++) { rest = items[i]; require_column(take_name()) }
}

# Only MariaDB has IF [NOT] EXISTS for columns and indexes. Without it, MySQL answers 1060, 1061 or 1091, which are harmless.
function portable(text) {
  if (mariadb || !match(tolower(text), /[ \t\r\n]if[ \t\r\n]+(not[ \t\r\n]+)?exists/) || substr(text, 1, RSTART) ~ /['"]/) return text
  return substr(text, 1, RSTART - 1) substr(text, RSTART + RLENGTH)
}

# Applies a statement to the model and returns the text to run in its place.
function follow(text,    items, count, i) {
  rest = text
  if (take("alter (ignore )?table")) return alter_table(text)
  if (take("drop index|create ((unique|fulltext|spatial) )?index")) {
    take("if (not )?exists"); take_name()
    if (take("on")) { take_table(); require_table(); require_key_columns() }
    return portable(text)
  }
  if (take("create (temporary )?table")) create_table()
  else if (take("update( ignore)?|delete from|(insert( ignore)?|replace) into")) { take_table(); require_table() }
  else if (take("drop table( if exists)?|rename table")) {
    count = split_list(rest, items)
    for (i = 1; i <= count; i++) {
      rest = items[i]; take_table()
      if (take("to")) rename_table()
      else columns[table] = ""
    }
  }
  return text
}

function rename_table(    moved) {
  require_table()
  moved = columns[table]; columns[table] = ""
  take_table(); columns[table] = moved
}

function create_table(    items, count, i) {
  take("if not exists"); take_table()
  if (columns[table] != "") return
  if (!sub(/^[ \t\r\n]*\(/, "", rest) || take("like|select")) { add("*"); return }
  count = split_list(rest, items)
  for (i = 1; i <= count; i++) { rest = items[i]; if (!take_key()) add(take_name()) }
}

# A corrected statement is split into one for each clause: a harmless error in one clause would cancel the others.
function alter_table(text,    clauses, count, i, head, clause, changed, result) {
  if (take("if exists")) { take_table(); if (columns[table] == "") return "" } else take_table()
  require_table()
  head = substr(text, 1, length(text) - length(rest))
  changed = portable(head) != head
  count = split_list(rest, clauses)
  for (i = 1; i <= count; i++) {
    clause = portable(columns[table] == "" ? clauses[i] : alter_clause(clauses[i]))
    if (clause != clauses[i]) changed = 1
    if (clause != "") result = result (result == "" ? "" : ";") portable(head) " " clause
  }
  return changed ? result : text
}

function alter_clause(text) {
  rest = text
  if (take("add")) {
    if (take_key()) { if (tolower(text) !~ /check|partition/) require_key_columns() }
    else return add_column(text)
  } else if (take("drop")) {
    if (!take_key()) { take("column"); take("if exists"); drop(take_name()) }
  } else if (take("change( column)?|rename column")) return change_column(text, 1)
  else if (take("modify( column)?")) return change_column(text, 0)
  else if (take("rename") && !take_key()) { take("to|as"); rename_table() }
  return text
}

function add_column(text,    column) {
  take("column"); take("if not exists")
  column = take_name()
  if (column != "" && has(column)) return ""
  add(column == "" ? "*" : column)
  return text
}

function change_column(text, renames,    conditional, old, new) {
  conditional = take("if exists")
  new = old = take_name()
  if (renames) { take("to"); new = take_name() }
  if (!has(old) && !has("*")) {
    # An earlier attempt may have renamed it.
    if (conditional || has(new)) return ""
    # Early 10.0 releases created the table without this column and its key, and no script adds them.
    if (table_name "." old == "org_saml_config.domain") text = "ADD COLUMN `domain`" rest ", ADD UNIQUE KEY `domain` (`domain`)"
    else require_column(old)
  }
  drop(old); add(new)
  return text
}
