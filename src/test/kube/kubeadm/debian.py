"""A real systemd with the Debian package. It has the network and /etc/kubernetes of a node, and a copy of this machine's files."""
import pathlib
import subprocess

from node import ENVIRONMENT
from premises import output_of, until

BOOT = """set -e
mkdir -p /mnt/debian/{changes,work,root}
cd /mnt/debian
mount -t overlay overlay -o lowerdir=/,upperdir=changes,workdir=work root
rm -f root/etc/machine-id
systemd-machine-id-setup --root root
echo $$ >pid
exec systemd-nspawn --directory root --register=no --keep-unit --console=passive --link-journal=no --resolv-conf=off \
    --bind-ro /etc/kubernetes --bind-ro %s:/metastore.deb --boot -- --unit=sysinit.target
"""


class Debian:
    """It ends with its node."""

    def __init__(self, node, package):
        self.node = node
        with pathlib.Path(node.home / "log/systemd.log").open("w") as log:
            subprocess.Popen([*node.login(), BOOT % package], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        until("systemd has started", lambda: self.shell("systemctl is-active sysinit.target"))
        self.shell("dpkg --install /metastore.deb")

    def shell(self, script, text=None):
        enter = 'exec nsenter --all --target "$(pgrep -P "$(</mnt/debian/pid)")" "$@"'
        return output_of([*self.node.login(), enter, "enter", *ENVIRONMENT, "AWS_EC2_METADATA_DISABLED=true", "bash", "-ec",
                          "cd /root\n" + script], input=text)
