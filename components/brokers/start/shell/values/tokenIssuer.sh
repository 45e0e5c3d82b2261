# shellcheck shell=sh disable=SC2034
issuer=$(cat '__ISSUER_FILE__')
