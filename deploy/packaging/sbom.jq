# Turns Maven's CycloneDX document into that of the packages: only the shipped jars, with their hashes, and the Java runtime.
def file: "\(.name)-\(.version).jar";
def release($key): $jdk | capture("(^|\n)\($key)=\"(?<value>[^\"]*)\"").value;
def relabel:
  if type == "string" and startswith("pkg:maven/dev.rota/") then split("@\($built)") | join("@\($version)")
  elif type == "object" and .group == "dev.rota" then .version = $version
  else . end;

([$jars | splits("\n") | select(. != "") | {key: sub(".*/"; ""), value: .[:64]}] | from_entries) as $shipped
| walk(relabel)
| .components |= map(select($shipped[file]) | .hashes = [{alg: "SHA-256", content: $shipped[file]}])
| (($shipped | keys) - [.components[] | file]) as $unknown
| if $unknown != [] then error("no pom.xml depends on \($unknown | join(", ")); run mvn clean") else . end
| .metadata.component.type = "application"
| .metadata.component["bom-ref"] as $root
| .components += [{
    type: "platform",
    "bom-ref": "java-runtime",
    name: "openjdk",
    version: release("JAVA_VERSION"),
    publisher: release("IMPLEMENTOR"),
    purl: "pkg:generic/openjdk@\(release("JAVA_VERSION"))",
    licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}]
  }]
| [$root, .components[]["bom-ref"]] as $known
| .dependencies |= map(
    select(.ref | IN($known[]))
    | .dependsOn = [.dependsOn[]? | select(IN($known[]))] + (if .ref == $root then ["java-runtime"] else [] end))
