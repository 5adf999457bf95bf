samsa_qt_library(models_metrics
  SOURCES series.cpp metrics_store.cpp history.cpp recorder.cpp recorder.h past_view.cpp past_view.h
    event_wording.cpp traces.cpp trace_loader.cpp trace_loader.h
  LINKS models_base models_store Qt6::Core)
