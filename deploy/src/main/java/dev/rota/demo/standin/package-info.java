/** Infrastructure for product stand-ins: real databases, PHP and nginx from Debian's packages, and services without systemd. */
package dev.rota.demo.standin;
