samsa_qt_library(models_diagnosis
  SOURCES crash_loop.cpp diagnose.cpp diagnoser.cpp diagnoser.h diagnosis.cpp examination.cpp forecast.cpp group_status.cpp history.cpp
          inquirer.cpp inquiry.cpp judge_losses.cpp judge_progress.cpp
          judge_silence.cpp jumps.cpp obstacles.cpp overtaking.cpp pacing.cpp reader.cpp recent_changes.cpp rhythm.cpp standstill.cpp surge.cpp
          throttling.cpp throughput.cpp troughs.cpp watch.cpp watched.cpp waves.cpp
  LINKS models_base models_client models_inventory models_session Qt6::Core
  PRIVATE_LINKS models_maintenance models_operations models_past models_topics models_wire)
