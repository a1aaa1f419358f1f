# shellcheck shell=sh
# sh reinstall STAGED TOP PACKAGE
# A rollback must end on the catalogue's artifact, and a package that was installed by hand has no record of its artifact. Writes the
# staged files over it. Added files, such as Python libraries, stay, and a copy preserves local edits.
set -eu
staged=$1 installed=$2/$3 copy=$2/rota/$3.before-rollback
if [ ! -e "$staged/.rota-artifact" ] || [ ! -d "$installed" ] || [ -e "$installed/.rota-artifact" ]; then exit 0; fi
if [ ! -e "$copy" ]; then
  mkdir -p "$2/rota"
  rm -rf "$copy.part"
  cp -a "$installed/." "$copy.part"
  sync -f "$copy.part"
  mv "$copy.part" "$copy"
fi
cd "$staged/$3"
# In an installation, these two are links to the users' data.
find . \( -path ./seahub/media/avatars -o -path ./seahub/media/custom \) -prune -o ! -type d \
  -exec cp -P --preserve=mode --parents --remove-destination -t "$installed" {} +
sync -f "$installed"
cp "$staged/.rota-artifact" "$installed/"
echo "reinstalled $installed from the catalogue; its previous files are in $copy"
