#pragma once
// Plain text that wraps, with the names in it in bold and shortened. The tooltip and copying give the whole names.

#include "ui/widgets/label.h"
#include "ui/widgets/short_names.h"

class QTextLayout;

namespace models::session {
class ClusterSession;
}

namespace ui::widgets {
class Doubt;
}

namespace ui::shell {

/// Shortens the names of a cluster's topics and groups by the parts that all of their kind share.
class ClusterNames {
public:
    /// Returns whether a name may be shortened differently now.
    bool follow(const models::session::ClusterSession& session);
    /// A name that is neither a topic's nor a group's stays whole.
    [[nodiscard]] QString shortened(const QString& name) const;

private:
    struct Names {
        QStringList all;
        widgets::ShortNames shortNames;
        bool take(const QStringList& names);
    };
    Names m_topics;
    Names m_groups;
};

class SentenceLabel : public widgets::PlainLabel {
public:
    explicit SentenceLabel(QWidget* parent);
    void set(const QString& sentence, const QStringList& names, const ClusterNames& shortener);
    /// A quiet sentence is gray, and has no bold words.
    void setQuiet(bool isQuiet);
    /// Marks `part` of the sentence, or all of it if it has no such part. Call it after set().
    void setDoubt(const QString& reason, const QString& part);
    [[nodiscard]] int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    int layOut(QTextLayout& layout, int width) const;
    void placeDoubt();

    QString m_shown;
    QStringList m_shownNames;
    widgets::Doubt* m_doubt = nullptr;
    QString m_doubtReason;
    QString m_doubtedPart;
    bool m_isQuiet = false;
    mutable QHash<int, int> m_heights; ///< By width. Layouts ask for the same few again and again.
};

} // namespace ui::shell
