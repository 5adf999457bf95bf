samsa_qt_library(models_flow
  OPERATIONS show_flow.cpp
  SOURCES coordinates.cpp dead_letter_origins.cpp flow_feed.cpp flow_feed.h graph.cpp graph_builder.cpp graph_consumers.cpp
          graph_problems.cpp graph_services.cpp graph_writers.cpp layout.cpp ordering.cpp read_rates.cpp selection.cpp
          sources.cpp
  LINKS models_applications models_base models_changes models_connect models_ksql models_mirrors models_operations
        models_session Qt6::Core
  PRIVATE_LINKS models_deadletters models_diagnosis models_lab models_masking models_wire)
samsa_cold(models_flow)
