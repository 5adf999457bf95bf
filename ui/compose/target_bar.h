#pragma once
// The row that says where a draft goes and how it is encoded: topic, subject, version, message type and partition.

#include <QWidget>

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;
class LabeledChoice;

class TargetBar : public QWidget {
    Q_OBJECT
public:
    TargetBar(Composer* composer, QWidget* parent);
    void setTopics(const QStringList& topics, int partitionCount);
    /// Whether the subject, the version and the message type are those of the key.
    void showKey(bool ofKey);

signals:
    void topicChosen(const QString& topic);

private:
    void refresh();
    void refreshSchema();
    void chooseSubject(int index);
    [[nodiscard]] QString encodingText() const;

    Composer* m_composer;
    LabeledChoice* m_topic;
    LabeledChoice* m_subject;
    LabeledChoice* m_version;
    LabeledChoice* m_message;
    widgets::PlainLabel* m_encoding;
    LabeledChoice* m_partition;
    QStringList m_topics;
    QList<int> m_versions; ///< One for each entry of m_version; -1 is the latest.
    int m_partitionCount = 0;
    bool m_ofKey = false;
};

} // namespace ui::compose
