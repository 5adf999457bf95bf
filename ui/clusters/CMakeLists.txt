samsa_ui_library(ui_clusters
  SOURCES cluster_facts.cpp cluster_row.cpp cluster_row.h clusters_card.cpp clusters_card.h clusters_page.cpp clusters_page.h
          watching_card.cpp watching_card.h
  LINKS ui_shell ui_widgets models_activity models_localcluster models_problems models_review models_series models_session models_watch)
