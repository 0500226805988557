#!/usr/bin/env python3
"""Decrypts, decompresses and verifies a downloaded UPM backup or WAL archive, without UPM.

Needs the programs zstd and xxh128sum and, for encrypted objects, the Python package cryptography.
"""

import argparse
import base64
import hashlib
import json
import re
import subprocess
import sys
from pathlib import Path

SEGMENT_BYTES = 1 << 20
HEADER_BYTES = 40
DECOMPRESSORS = {"zstd": ["zstd", "-dcq"], "gzip": ["gzip", "-dc"], "none": ["cat"]}
WAL_FOLDER = re.compile(r"([0-9A-F]{24}(?:\.partial)?|[0-9A-F]{8}\.history)-[0-9a-f]{16}")


def segments(file, first_size):
    """Yields an object in segments. One of more than 78 GiB continues in further files."""
    size, pending = first_size, b""
    for part in [file, *sorted(file.parent.glob(file.name + ".continued-*"))]:
        with part.open("rb") as stream:
            while data := stream.read(size - len(pending)):
                pending += data
                if len(pending) == size:
                    yield pending
                    size, pending = SEGMENT_BYTES, b""
    if pending:
        yield pending


def decrypted(file, key):
    """Yields the plain text of Tink's AES256_GCM_HKDF_1MB. The associated data is the object's name."""
    from cryptography.exceptions import InvalidTag
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM
    from cryptography.hazmat.primitives.hashes import SHA256
    from cryptography.hazmat.primitives.kdf.hkdf import HKDF

    stored = segments(file, SEGMENT_BYTES)
    first = next(stored, b"")
    salt, nonce_prefix, segment = first[1:33], first[33:HEADER_BYTES], first[HEADER_BYTES:]
    cipher = AESGCM(HKDF(SHA256(), 32, salt, file.name.encode()).derive(key))
    number = 0
    while segment is not None:
        following = next(stored, None)
        nonce = nonce_prefix + number.to_bytes(4, "big") + bytes([following is None])
        try:
            yield cipher.decrypt(nonce, segment, None)
        except (InvalidTag, ValueError):
            sys.exit(f"{file} is damaged: it can't be decrypted.")
        segment, number = following, number + 1


def has_checksum(file: Path, expected: str) -> bool:
    """A manifest's checksum is SHA-256, unless its prefix names XXH128."""
    if expected.startswith("xxh128:"):
        with file.open("rb") as stream:
            output = subprocess.run(["xxh128sum"], stdin=stream, stdout=subprocess.PIPE, text=True, check=False).stdout
        return "xxh128:" + output[:32] == expected
    digest = hashlib.sha256()
    for data in segments(file, SEGMENT_BYTES):
        digest.update(data)
    return digest.hexdigest() == expected


def unpack(manifest, entry, folder, target, keys):
    """Writes one object of a manifest to the target, which appears only if it is intact."""
    file, key_id = folder / Path(entry["key"]).name, manifest["keyId"]
    if key_id and key_id not in keys:
        sys.exit(f"{file} is encrypted with the key {key_id}. Pass that key with --key-file.")
    partial = target.with_name(target.name + ".unverified")
    with partial.open("wb") as output:
        command = DECOMPRESSORS[manifest["compression"].lower()]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output) as decompressor:
            for data in decrypted(file, keys[key_id]) if key_id else segments(file, SEGMENT_BYTES):
                decompressor.stdin.write(data)
    if not has_checksum(partial, entry["sha256"]):
        sys.exit(f"{file} is damaged: its checksum is not that of its manifest.")
    partial.rename(target)
    print(target)


def unpack_backup(source, target, keys):
    manifest = json.loads((source / "manifest.json").read_text())
    for entry in manifest["objects"]:
        unpack(manifest, entry, source, target / Path(entry["key"]).name, keys)
    print(json.dumps(manifest["position"]))


def unpack_wal(source, target, keys):
    """Each WAL file has a folder <name>-<digest> with its manifest, next to its object."""
    found = {}
    for path in sorted(source.glob("*/*/manifest.json")):
        if match := WAL_FOLDER.fullmatch(path.parent.name):
            if found.setdefault(match[1], path) != path:
                sys.exit(f"The archive has two versions of {match[1]}. Delete the folder of the wrong one: {found[match[1]].parent} or {path.parent}.")
    if not found:
        sys.exit(f"{source} is neither a backup nor a WAL archive.")
    for name, path in found.items():
        manifest = json.loads(path.read_text())
        unpack(manifest, manifest["objects"][0], path.parent.parent, target / name, keys)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("source", type=Path, help="the folder of one backup, or of one WAL archive")
    parser.add_argument("target", type=Path, help="the folder for the plain files")
    parser.add_argument("--key-file", type=Path, action="append", default=[], help="a file with an encryptionKey; can be repeated")
    arguments = parser.parse_args()
    try:
        keys = [base64.b64decode(file.read_text()) for file in arguments.key_file]
        by_id = {hashlib.sha256(key).hexdigest()[:16]: key for key in keys}
        arguments.target.mkdir(mode=0o700, parents=True, exist_ok=True)
        is_backup = (arguments.source / "manifest.json").exists()
        (unpack_backup if is_backup else unpack_wal)(arguments.source, arguments.target, by_id)
    except (OSError, ValueError, ImportError) as error:
        sys.exit(f"{arguments.source} can't be unpacked: {error}")


if __name__ == "__main__":
    main()
