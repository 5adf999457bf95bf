samsa_library(broker_lab
  SOURCES active_rules.cpp lab.cpp socket_link.cpp sweeps.cpp disk_faults.cpp link_faults.cpp link_faults_connection.cpp
          cluster_faults.cpp cluster_faults_verbs.cpp client_faults.cpp client_gate.cpp request_subjects.cpp client_tap.cpp
          client_tap_logs.cpp client_tap_observations.cpp client_tap_outbox.cpp rewind_steps.cpp snapshot_job.cpp
          snapshot_check.cpp snapshot_logs.cpp snapshot_restore.cpp snapshot_sessions.cpp client_tap_writes.cpp
  LINKS broker_base broker_handlers broker_net
  PRIVATE_LINKS broker_control broker_faults broker_inspect)
