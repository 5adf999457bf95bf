#pragma once
// The controls that the forms of Copy and Import share.

#include "models/replay/facts.h"
#include "ui/sending/replay_tools.h"
#include "ui/theme/theme.h"

#include <QComboBox>

class QCheckBox;
class QHBoxLayout;
class QLineEdit;
class QSpinBox;

namespace ui::widgets {
class DoubtedLabel;
class PillLabel;
class PlainLabel;
} // namespace ui::widgets

namespace ui::sending {

widgets::PlainLabel* wrappedLabel(const QString& text, QWidget* parent, theme::Face face = theme::Face::Text,
                                  theme::Ink ink = theme::Ink::Secondary);
/// An icon as high as a line of text.
QWidget* iconMark(const QString& icon, theme::Ink ink, QWidget* parent);
QHBoxLayout* controlRow();
/// Lets Tab reach the controls of a row that was added later just before `next`, instead of at the window's end.
void tabBefore(const QWidget* row, QWidget* next);
/// Makes the field complete any part of these names.
void offerNames(QLineEdit* field, const QStringList& names);
/// Messages per second; 0 means no limit.
QSpinBox* rateField(QWidget* parent);
/// Keeps a combo box as narrow as the form needs, whatever its items are.
void limitWidth(QComboBox* box);

/// Chooses a saved or local cluster.
class ClusterBox : public QComboBox {
    Q_OBJECT
public:
    ClusterBox(const QString& name, QWidget* parent);
    void setClusters(const QList<ClusterChoice>& clusters, const QString& current);

private:
    QList<ClusterChoice> m_clusters;
};

/// The topic to write to. It may be a new one.
class TargetTopicField : public QWidget {
    Q_OBJECT
public:
    explicit TargetTopicField(QWidget* parent);
    [[nodiscard]] QString topic() const;
    void setTopic(const QString& topic);
    /// With `several`, the field is hidden, and those are the topics that must exist.
    void follow(const models::session::ClusterSession& target, const QStringList& several = {});
    /// A missing topic of a local cluster is created, and one of another cluster if the user asks for it.
    [[nodiscard]] bool createsTopic() const;
    [[nodiscard]] bool isMissing() const { return m_missing; }
    [[nodiscard]] bool isCreationAsked() const;
    void setCreationAsked(bool asked);

signals:
    void edited();

private:
    QLineEdit* m_topic;
    widgets::PlainLabel* m_sameNames;
    widgets::PillLabel* m_pill;
    QCheckBox* m_create;
    std::shared_ptr<const models::session::TopicsSnapshot> m_offered;
    bool m_missing = false;
    bool m_local = false;
};

class PartitionerField : public QWidget {
    Q_OBJECT
public:
    explicit PartitionerField(QWidget* parent);
    /// "keep", the ID of a partitioner, or nothing for the one that the keys show.
    [[nodiscard]] QString choice() const;
    void setChoice(const QString& choice);
    void load(const models::replay::Order& order);
    void applyTo(models::replay::Order& order) const;
    /// Says what the plan found. It is cleared by an empty list.
    void showPlanned(const QList<models::replay::Prepared>& parts);

signals:
    void edited();

private:
    QComboBox* m_box;
    widgets::DoubtedLabel* m_detected;
};

} // namespace ui::sending
