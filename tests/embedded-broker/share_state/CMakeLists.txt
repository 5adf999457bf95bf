samsa_test(broker_share_state_test LABEL unit
  SOURCES share_coordinator_test.cpp share_members_test.cpp
  LIBS broker_groups broker_share)
