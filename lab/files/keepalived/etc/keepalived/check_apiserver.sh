#!/bin/sh
exec curl --silent --fail --insecure --max-time 1 https://localhost:@PORT@/readyz -o /dev/null
