# shellcheck shell=sh disable=SC2034
zone=$(cat '__ZONE_FILE__') || refuse "__ZONE_FILE__ is missing: the container that asks for the zone has not run"
