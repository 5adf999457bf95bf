samsa_test(broker_groups_test LABEL unit
  SOURCES assignors_test.cpp consumer_members_test.cpp group_coordinator_test.cpp name_pattern_test.cpp
          reconciliation_test.cpp group_faults_test.cpp offset_removal_test.cpp
    streams_assignor_test.cpp streams_history_test.cpp streams_members_test.cpp
  LIBS broker_groups)
