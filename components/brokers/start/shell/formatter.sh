# shellcheck shell=sh
## New storage with users in it takes their passwords.
. ./storageTool.sh
. ./runClass.sh
