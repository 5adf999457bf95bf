if(NOT WIN32) # Windows has no limit of open files that a test could lower.
  set(limits descriptors_test.cpp)
endif()
samsa_test(broker_storage_test LABEL unit
  SOURCES batch_check_test.cpp compaction_crash_test.cpp compaction_test.cpp crash_test.cpp damage_test.cpp flipped_bits_test.cpp group_sync_test.cpp
          housekeeping_test.cpp journal_test.cpp log_test.cpp recompress_test.cpp recovery_test.cpp small_damage_test.cpp small_files_test.cpp cold_reads_test.cpp
          ${limits} flipped_epochs_test.cpp journal_damage_test.cpp log_mover_test.cpp
  LIBS broker_storage test_disks TIMEOUT 300
  APART log_mover_test.cpp recompress_test.cpp small_damage_test.cpp)
