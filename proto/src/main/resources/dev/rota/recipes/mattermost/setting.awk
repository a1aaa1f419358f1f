# Prints one string or boolean of a JSON configuration: awk -v wanted=SECTION.NAME. Like the server, it ignores the case of names.
function unescape(text,    result, at, code, i) {
  while ((at = index(text, "\\")) > 0) {
    result = result substr(text, 1, at - 1)
    text = substr(text, at + 1)
    if (text ~ /^u/) {
      code = 0
      for (i = 2; i <= 5; i++) code = code * 16 + index("123456789abcdef", tolower(substr(text, i, 1)))
      result = result utf8(code)
      text = substr(text, 6)
    } else {
      result = result (text ~ /^t/ ? "\t" : substr(text, 1, 1))
      text = substr(text, 2)
    }
  }
  return result text
}

function utf8(code) {
  if (code < 128) return sprintf("%c", code)
  if (code < 2048) return sprintf("%c%c", 192 + int(code / 64), 128 + code % 64)
  return sprintf("%c%c%c", 224 + int(code / 4096), 128 + int(code / 64) % 64, 128 + code % 64)
}

# Records alternate between punctuation and the content of a string.
BEGIN { RS = "\"" }
!quoted {
  if (depth == 2 && /^[ \t\r\n]*:[ \t\r\n]*(true|false)/ && tolower(name[1] "." name[2]) == tolower(wanted)) found = /^[^a-z]*t/ ? "true" : "false"
  is_value = /:[ \t\r\n]*$/
  depth += gsub(/[[{]/, "") - gsub(/[]}]/, "")
  quoted = 1
  string = ""
  next
}
match($0, /\\+$/) && RLENGTH % 2 { string = string $0 "\""; next }
{
  quoted = 0
  if (!is_value) name[depth] = string $0
  else if (depth == 2 && tolower(name[1] "." name[2]) == tolower(wanted)) found = unescape(string $0)
}
END { print found }
