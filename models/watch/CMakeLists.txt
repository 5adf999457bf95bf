samsa_qt_library(models_watch
  SOURCES attention.cpp change_watch.cpp checks.cpp judge_brokers.cpp judge_cluster.cpp judge_groups.cpp judge_services.cpp judges.cpp
          problem_events.cpp problem_rows.cpp watcher.cpp watcher.h
  LINKS models_activity models_alerts models_base models_connect models_deadletters models_diagnosis models_inventory models_localcluster models_masking
        models_problems models_session models_store models_wire Qt6::Core)
samsa_warm(models_watch)
