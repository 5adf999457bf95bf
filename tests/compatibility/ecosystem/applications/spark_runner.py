"""Runs generated Spark sources in one session, and prints their rows as JSON: spark_runner.py JARS SOURCE..."""
import json
import pathlib
import runpy
import sys

from pyspark.sql import SparkSession

spark = (SparkSession.builder.master("local[1]").config("spark.ui.enabled", "false")
         .config("spark.driver.bindAddress", "127.0.0.1").config("spark.driver.host", "127.0.0.1")
         .config("spark.driver.extraClassPath", f"{sys.argv[1]}/*").config("spark.sql.session.timeZone", "UTC")
         .config("spark.driver.extraJavaOptions", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC").getOrCreate())
spark.sparkContext.setLogLevel("OFF")
found = {}
for number, file in enumerate(map(pathlib.Path, sys.argv[2:])):
    try:
        rows = runpy.run_path(str(file))["rows"].drop("kafka_partition", "kafka_timestamp")
        query = (rows.selectExpr("to_json(struct(*))").writeStream.format("memory").queryName(f"rows{number}")
                 .option("checkpointLocation", f"checkpoint{number}").trigger(availableNow=True))
        query.start().awaitTermination()
        found[file.stem] = [json.loads(row[0]) for row in spark.table(f"rows{number}").collect()]
    except Exception as failure:
        found[file.stem] = str(failure)[:1500]
print(json.dumps(found))
