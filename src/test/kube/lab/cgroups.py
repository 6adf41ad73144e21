"""Control groups of the hub and of each node. Without them, each kubelet would end the pods of the others."""
import pathlib
import subprocess

ROOT = pathlib.Path("/sys/fs/cgroup")
TOOLS = pathlib.Path(__file__).resolve().parents[2] / "tools"


def _groups(name):
    """Version 2 has one hierarchy, and version 1 one for each controller."""
    if (ROOT / "cgroup.procs").exists():
        return [ROOT / name]
    return [file.parent / name for file in ROOT.glob("*/cgroup.procs")]


def create(name):
    subprocess.run([TOOLS / "enable-controllers.sh", ROOT], check=True)
    for group in _groups(name):
        group.mkdir(exist_ok=True)
        for file in ("cpuset.cpus", "cpuset.mems"):
            if (group.parent / file).exists():
                (group / file).write_text((group.parent / file).read_text())


def inside(name):
    """What to put before a command, so that busy pods do not starve it. Does nothing in version 2."""
    group = ROOT / "cpu" / name / "system"
    if not group.parent.exists():
        return []
    group.mkdir(exist_ok=True)
    return ["sh", "-c", 'echo $$ >"$0" && exec "$@"', group / "cgroup.procs"]


def thaw(name):
    """In version 1, a frozen process outlives SIGKILL."""
    subprocess.run(["find", *_groups(name), "-name", "freezer.state", "-exec", "tee", "{}", "+"],
                   input=b"THAWED", check=False, capture_output=True)


def remove(name):
    subprocess.run(["find", *_groups(name), "-depth", "-type", "d", "-delete"], check=False, capture_output=True)
