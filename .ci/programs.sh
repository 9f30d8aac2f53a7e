#!/usr/bin/env bash
# Installs the programs that the long tests need: `programs.sh FOLDER [--release]`. The programs that are too old in Debian 12 go
# into FOLDER/conda and FOLDER/docker, so they replace no program of the system. With --release, conda-forge's Node.js goes into
# FOLDER/node.
set -euo pipefail
folder=$1

# Pairs of a command and its package.
debian=(iptables:iptables runc:runc tini-static:tini ps:procps chromium-headless-shell:chromium-headless-shell serf:serf tmux:tmux)
conda=(consul:consul vault:vault tofu:opentofu)
if [ "${2:-}" = --release ]; then
  debian+=(chromedriver:chromium-driver firefox:firefox-esr WebKitWebDriver:webkit2gtk-driver Xvfb:xvfb)
  conda+=(geckodriver:geckodriver)
  micromamba create -q -y -p "$folder/node" -c conda-forge nodejs=26
fi

# Sets `missing` to the packages of those pairs whose command is not on the PATH. Fails if there is none.
find_missing() {
  local pair
  missing=()
  for pair; do command -v "${pair%:*}" >/dev/null || missing+=("${pair#*:}"); done
  [ ${#missing[@]} -gt 0 ]
}

# Unpacks Docker 26 with BuildKit and Compose v2 from Debian 13. Its runc needs a newer C library, so the engine uses the system's runc.
unpack_docker() {
  local apt=$folder/apt docker=$folder/docker mirror package
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | sed -n 1p)
  [ -n "$mirror" ] || { echo 'Cannot download Docker: apt knows no mirror of Debian.'; return 1; }
  mkdir -p "$apt"/{lists/partial,cache,empty} "$docker/config"
  touch "$apt/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >"$apt/sources.list"
  cat >"$apt/apt.conf" <<END
Dir::Etc::SourceList "$apt/sources.list";
Dir::Etc::SourceParts "$apt/empty";
Dir::State::Lists "$apt/lists";
Dir::State::status "$apt/status";
Dir::Cache "$apt/cache";
Acquire::Languages "none";
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
END
  apt-get -qq -c "$apt/apt.conf" update
  env -C "$apt" apt-get -qq -c apt.conf download docker.io docker-cli docker-buildx docker-compose containerd
  for package in "$apt"/*.deb; do dpkg-deb -x "$package" "$docker"; done
  ln -s "$docker/usr/libexec/docker/cli-plugins" "$docker/config/"
  ln -sf "$(command -v tini-static)" "$docker/usr/bin/docker-init"
}

apt-get update -qq
if find_missing "${debian[@]}"; then
  DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "${missing[@]}"
fi
if find_missing "${conda[@]}"; then micromamba create -q -y -p "$folder/conda" -c conda-forge "${missing[@]}"; fi
unpack_docker
