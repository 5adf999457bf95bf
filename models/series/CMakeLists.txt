samsa_qt_library(models_series
  SOURCES pieces.cpp columns.cpp levelling.cpp series.cpp metrics_store.cpp recorder.cpp recorder.h past_view.cpp past_view.h
    ranking.cpp ranking.h history.cpp archive.cpp blocks.cpp upkeep.cpp old_samples.cpp piece_codec.cpp
    event_wording.cpp reconstruction.cpp traces.cpp trace_loader.cpp trace_loader.h chart_axes.cpp line.cpp
  LINKS models_base models_store Qt6::Core)
