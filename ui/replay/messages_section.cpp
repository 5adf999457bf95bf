#include "ui/replay/messages_section.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "ui/sending/form_parts.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/label.h"

#include <QAbstractTextDocumentLayout>
#include <QTextBlock>
#include <QVBoxLayout>
#include <QtMath>

namespace ui::replay {

using models::replay::ShownMessage;

namespace {
constexpr int kMessagesShown = 3;
constexpr int kOffsetsRead = 16; ///< Some offsets hold no message.
constexpr int kValueLinesMax = 14;
constexpr qsizetype kValueLineMax = 400; ///< In characters, for a message among several.
} // namespace

MessagesSection::MessagesSection(QWidget* parent)
    : QWidget(parent)
    , m_value(new widgets::CodeEditor(widgets::Syntax::Plain, this)) {
    m_value->setReadOnly(true);
    m_value->setAccessibleName(tr("Value of the message"));
    (new QVBoxLayout(this))->setContentsMargins(0, theme::kGap / 2, 0, 0);
    layout()->addWidget(m_value);
    clear();
}

QVBoxLayout* MessagesSection::clear() {
    delete m_content;
    m_content = new QWidget(this);
    auto* column = new QVBoxLayout(m_content);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap / 2);
    static_cast<QVBoxLayout*>(layout())->insertWidget(0, m_content);
    m_value->setText({});
    m_value->hide();
    return column;
}

void MessagesSection::follow(models::replay::Order order) {
    order.ranges = models::replay::firstOffsets(order.ranges, kOffsetsRead);
    const auto shownBy = [](const models::replay::Order& each) {
        return std::tie(each.source, each.sourceTopic, each.ranges, each.sourceMasks, each.options.masks,
                        each.options.key, each.options.value, each.options.registry);
    };
    if (shownBy(order) == shownBy(m_order))
        return;
    m_order = order;
    const quint64 request = ++m_request;
    auto* column = clear(); // At once, because the masks may have become stricter.
    if (order.ranges.isEmpty())
        return;
    column->addWidget(sending::wrappedLabel(tr("Reading…"), m_content));
    models::task::run(
        this, [order] { return models::replay::shownMessages(order, kMessagesShown); },
        [this, request](const models::Result<QList<ShownMessage>>& messages) {
            if (request != m_request)
                return;
            if (messages && !messages->isEmpty())
                return showMessages(*messages);
            auto* empty = clear();
            empty->addWidget(sending::wrappedLabel(messages ? tr("The first offsets hold no committed message.")
                                                            : shell::failureSentence(messages.error()),
                                                   m_content));
        },
        models::task::Lane::Blocking);
}

void MessagesSection::showMessages(const QList<ShownMessage>& messages) {
    auto* column = clear();
    const auto addLine = [this, column](const QString& text, theme::Face face, theme::Ink ink) {
        column->addWidget((new widgets::PlainLabel(text, m_content, face, ink))->shrinkable());
    };
    for (const auto& message : messages) {
        if (column->count() > 0)
            column->addSpacing(theme::kGap);
        QStringList facts{message.key.isEmpty() ? tr("No key (partition %1, offset %2)")
                                                      .arg(message.partition)
                                                      .arg(models::format::count(message.offset))
                                                : tr("Key %1").arg(message.key)};
        if (!message.value.isEmpty())
            facts << message.note;
        addLine(facts.join(u" · "), theme::Face::Text, theme::Ink::Secondary);
        if (!message.error.isEmpty())
            addLine(message.failedIn.isEmpty() ? tr("Failed: %1").arg(message.error)
                                               : tr("Failed in %1: %2").arg(message.failedIn, message.error),
                    theme::Face::Text, theme::Ink::Bad);
        if (message.value.isEmpty()) {
            column->addWidget(sending::wrappedLabel(message.note, m_content));
        } else if (messages.size() > 1) {
            addLine(message.value.simplified().left(kValueLineMax), theme::Face::Mono, theme::Ink::Primary);
        } else {
            const bool isJson = message.value.startsWith(u'{') || message.value.startsWith(u'[');
            m_value->setSyntax(isJson ? widgets::Syntax::Json : widgets::Syntax::Plain);
            m_value->setText(message.value);
            const auto* text = m_value->document();
            const double lineHeight = text->documentLayout()->blockBoundingRect(text->firstBlock()).height();
            m_value->setFixedHeight(qCeil(lineHeight * std::clamp(text->blockCount(), 2, kValueLinesMax)) +
                                    2 * theme::kPad);
            m_value->show();
        }
    }
}

} // namespace ui::replay
