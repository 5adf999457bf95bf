samsa_test(broker_share_test LABEL unit SOURCES share_partition_test.cpp share_model_test.cpp LIBS broker_share fmt::fmt)
