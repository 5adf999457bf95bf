samsa_qt_library(models_review
  OPERATIONS list_findings.cpp fix_finding.cpp accept_finding.cpp
  SOURCES
    access_facts.cpp check_access.cpp check_wide_access.cpp
    check_availability.cpp check_outages.cpp check_throttles.cpp replica_layout.cpp
    check_cleaning.cpp
    check_consumers.cpp consumer_limits.cpp read_groups.cpp
    check_disks.cpp check_leaders.cpp check_skew.cpp disk_forecast.cpp read_storage.cpp size_limits.cpp
    topic_storage.cpp
    check_waste.cpp read_old_writes.cpp
    facts.cpp finding.cpp open_clients.cpp read_facts.cpp review.cpp review_cluster.cpp review_log.cpp
    review_report.cpp reviewer.cpp
  LINKS models_base models_client models_operations models_report models_store
  PRIVATE_LINKS models_access models_changes models_compaction models_diagnosis models_groups models_maintenance
    models_past models_providers models_series models_session models_timeline models_topics models_wire)
