#pragma once
// Where the draft's next message goes, with the choice of its partition. It fills a card, or one line above Send.

#include <QWidget>

class QGridLayout;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;
class KeyWatch;
class LabeledChoice;
class PartitionStrip;

class RouteView : public QWidget {
    Q_OBJECT
public:
    RouteView(Composer* composer, KeyWatch* keyWatch, QWidget* parent);
    void setOneLine(bool isOneLine);

private:
    void refresh();
    void refreshChoices(int partitionCount);
    void choose(int partition);

    Composer* m_composer;
    KeyWatch* m_keyWatch;
    QGridLayout* m_grid;
    widgets::PlainLabel* m_title;
    LabeledChoice* m_partition;
    widgets::PlainLabel* m_headline;
    PartitionStrip* m_strip;
    widgets::PlainLabel* m_earlier;
    widgets::PlainLabel* m_method;
    bool m_isOneLine = false;
};

} // namespace ui::compose
