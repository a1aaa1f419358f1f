---
# Two applications of one publisher, on the same channel.
services:
  sonarr:
    image: lscr.io/linuxserver/sonarr:latest
    container_name: sonarr
    environment: [PUID=1000, PGID=1000, TZ=Etc/UTC]
    volumes: ["./sonarr:/config", "./series:/tv", "./downloads:/downloads"]
    ports: ["8989:8989"]
    restart: unless-stopped
  qbittorrent:
    image: lscr.io/linuxserver/qbittorrent:latest
    container_name: qbittorrent
    volumes: ["./qbittorrent:/config", "./downloads:/downloads"]
    ports: ["8080:8080"]
    restart: unless-stopped
