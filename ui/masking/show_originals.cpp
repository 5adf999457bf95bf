#include "ui/masking/show_originals.h"

#include "models/masking/cluster_masks.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QVBoxLayout>

namespace ui::masking {
namespace {

class OriginalsDialog : public widgets::Dialog {
    Q_DECLARE_TR_FUNCTIONS(ShowOriginals)
public:
    OriginalsDialog(models::masking::ClusterMasks* masks, const QString& topic, const QString& what, QWidget* near,
                    const std::function<void()>& show, const std::function<void()>& declined)
        : Dialog(tr("Show originals?"),
                 tr("The masked fields of %1 (%2) will be visible. History will record that you saw them.")
                     .arg(topic, translated(what)),
                 near)
        , m_problem(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Bad)) {
        setObjectName(QStringLiteral("showOriginals"));
        m_problem->setWordWrap(true);
        m_problem->hide();
        body()->addWidget(m_problem);
        addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
        m_confirm = addChoice(tr("Show originals"), theme::ButtonKind::Primary, [this, masks, topic, what] {
            m_confirm->setEnabled(false);
            masks->recordReveal(topic, what, this, [this](const models::Result<void>& recorded) { finish(recorded); });
        });
        connect(this, &Dialog::closed, near, [this, show, declined] {
            if (const auto& next = m_isRecorded ? show : declined)
                next();
        });
        connect(near, &QObject::destroyed, this, &QObject::deleteLater);
        connect(masks, &QObject::destroyed, this, &QObject::deleteLater);
    }

private:
    /// Callers word `what` in English, for the audit log.
    static QString translated(const QString& what) {
        static const QRegularExpression one(QStringLiteral("^partition (\\d+), offset (\\d+)$"));
        if (const auto match = one.match(what); match.hasMatch())
            return tr("partition %1, offset %2").arg(match.captured(1), match.captured(2));
        return what == u"all messages" ? tr("all messages") : what;
    }

    void finish(const models::Result<void>& recorded) {
        if (isHidden())
            return;
        m_isRecorded = recorded.has_value();
        if (m_isRecorded)
            return dismiss();
        m_problem->setText(
            tr("The originals stay hidden, because this cannot be recorded in History: %1.").arg(recorded.error().why));
        m_problem->show();
        m_confirm->setEnabled(true);
    }

    widgets::PlainLabel* m_problem;
    QAction* m_confirm = nullptr;
    bool m_isRecorded = false;
};

} // namespace

void askToShowOriginals(models::masking::ClusterMasks* masks, const QString& topic, const QString& what, QWidget* near,
                        const std::function<void()>& show, const std::function<void()>& declined) {
    (new OriginalsDialog(masks, topic, what, near, show, declined))->open();
}

} // namespace ui::masking
