"""Checks Samsa against real Kafka Streams, Flink, Spark and tiered storage. SAMSA and KAFKA_HOME name the programs."""
import argparse
import sys
import time
import traceback

import flink_part
import spark_part
import streams_part
import tiered_part

PARTS = {"streams": streams_part, "flink": flink_part, "spark": spark_part, "tiered": tiered_part}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"any of {', '.join(PARTS)}; all by default")
    options = parser.parse_args()
    if unknown := set(options.parts) - set(PARTS):
        parser.error(f"there is no part {unknown.pop()}")
    failed = False
    for name in options.parts or PARTS:
        began = time.monotonic()
        try:
            PARTS[name].run(options.engine)
            print(f"PASS {name} ({time.monotonic() - began:.0f} s)", flush=True)
        except Exception:
            traceback.print_exc()
            print(f"FAIL {name}", flush=True)
            failed = True
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
