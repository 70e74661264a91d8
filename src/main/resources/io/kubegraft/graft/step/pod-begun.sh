# shellcheck shell=sh
# Waits $looks times for a control group in $pods that is not among $known.
: "${looks?}" "${pods?}" "${known?}"
n=0
while [ $n -lt "$looks" ]; do
  for folder in "$pods"/*pod*; do
    case " $known " in
      *" ${folder##*/} "*) ;;
      *) [ ! -d "$folder" ] || { echo begun; exit 0; } ;;
    esac
  done
  n=$((n + 1))
  sleep 0.05
done
