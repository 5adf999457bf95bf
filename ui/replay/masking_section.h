#pragma once
// The section Masking of a copy: the source's rules and the copy's own, with an example before and after, and
// suggestions for fields that look personal.

#include "models/masking/cluster_masks.h"
#include "models/replay/facts.h"

#include <QPointer>
#include <QWidget>

class QComboBox;
class QLineEdit;
class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::replay {

class MaskingSection : public QWidget {
    Q_OBJECT
public:
    explicit MaskingSection(QWidget* parent);

    /// The copy's own rules as "FIELD=METHOD". Lines without a field are left out.
    [[nodiscard]] QStringList masks() const;
    /// Starts over for other messages, with originals hidden. Emits no signal.
    void load(const QStringList& masks);
    /// `rules` are those of the source that apply. `masks` records that originals are shown.
    void setSource(models::masking::ClusterMasks* masks, const QList<models::masking::Rule>& rules);
    void setFields(const QStringList& fields);
    void showPlanned(const QList<models::replay::Prepared>& parts);

signals:
    void edited();

protected:
    void hideEvent(QHideEvent* event) override;

private:
    struct Line {
        QWidget* row;
        QLineEdit* field;
        QComboBox* method;
        widgets::PlainLabel* before;
        widgets::PlainLabel* after;
        bool ofSource;
    };
    struct Example {
        QString topic;
        models::replay::MaskExample message;
    };
    void addLine(const QString& field, models::masking::Method method, bool ofSource);
    void removeLines(const std::function<bool(const Line&)>& which);
    void toggleOriginals();
    void showExample();
    void showSuggestion();
    /// Names the example that is shown, or is empty.
    [[nodiscard]] QString exampleId() const;

    QPointer<models::masking::ClusterMasks> m_masks;
    QList<models::masking::Rule> m_sourceRules;
    QStringList m_fields;
    QList<Line> m_lines;
    QList<Example> m_examples;
    qsizetype m_example = 0;
    QString m_revealed; ///< The one example whose originals were audited.
    QList<models::masking::Suggestion> m_suggestions;
    QStringList m_declined; ///< The fields of suggestions that the user has left as they are.

    widgets::PlainLabel* m_title;
    QAction *m_next, *m_originals;
    QVBoxLayout* m_rows;
    QWidget* m_suggestion;
    widgets::PlainLabel* m_suggestionText;
};

} // namespace ui::replay
