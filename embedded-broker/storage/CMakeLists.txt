# The workbench links these rules, and nothing else of this folder.
samsa_library(broker_log_rules SOURCES log_rules.cpp LINKS broker_base)

samsa_library(broker_storage
  SOURCES
    batch_filter.cpp batch_header.cpp checkpoint_files.cpp clean_run.cpp cleaner.cpp directory.cpp epoch_cache.cpp unverified_bytes.cpp flusher.cpp flusher_journal.cpp flusher_memory.cpp journal.cpp journal_repair.cpp key_offsets.cpp flusher_group.cpp batch_check.cpp
    flipped_bit.cpp journal_marks.cpp sync_mark.cpp lane.cpp directory_copy.cpp log_mover.cpp
    log_append.cpp log_core.cpp log_cut.cpp log_loader.cpp log_loader_aborted.cpp log_loader_journal.cpp log_loader_recovery.cpp log_loader_swaps.cpp
    log_manager.cpp log_manager_open.cpp log_manager_sweeps.cpp log_reader.cpp log_swap.cpp log_checker.cpp
    producer_state.cpp recompress.cpp record_walk.cpp retention.cpp segment_index.cpp segment_check.cpp removals.cpp timestamp_search.cpp cold_reads.cpp
  LINKS broker_base broker_log_rules broker_protocol fmt::fmt)
