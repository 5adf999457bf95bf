#include "ui/overview/brokers_card.h"

#include "models/base/doubt_role.h"
#include "models/base/format.h"
#include "models/base/snapshot_table_model.h"
#include "ui/shell/pieces.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QGridLayout>
#include <QHeaderView>
#include <QPainter>
#include <QScrollBar>

namespace ui::overview {

using namespace Qt::StringLiterals;

namespace {

constexpr int kBrokerLinesMax = 8; ///< More brokers scroll.

struct BrokerLine {
    BrokerFacts facts;
    Sentence state;
    bool operator==(const BrokerLine&) const = default;
};

/// A name and a value.
using BrokerFigure = std::pair<QString, QString>;

/// A sum is left out unless every broker's part of it is known.
QList<BrokerFigure> figuresOfBrokers(const QList<BrokerFacts>& brokers, double written) {
    namespace format = models::format;
    qint64 bytes = 0;
    bool knowsBytes = !brokers.isEmpty();
    for (const BrokerFacts& broker : brokers) {
        bytes += broker.bytes;
        knowsBytes = knowsBytes && broker.bytes >= 0 && broker.size.isExact();
    }
    QList<BrokerFigure> figures;
    if (written >= 0)
        figures.append({BrokersCard::tr("Written"), format::rate(written)});
    if (knowsBytes)
        figures.append({BrokersCard::tr("On disk"), format::bytes(bytes)});
    return figures;
}

} // namespace

QString commandText(BrokerCommand command, int broker) {
    switch (command) {
    case BrokerCommand::Kill:
        return BrokersCard::tr("Kill broker %1").arg(broker);
    case BrokerCommand::Pause:
        return BrokersCard::tr("Pause broker %1").arg(broker);
    case BrokerCommand::Resume:
        return BrokersCard::tr("Resume broker %1").arg(broker);
    case BrokerCommand::Restart:
        return BrokersCard::tr("Restart broker %1").arg(broker);
    case BrokerCommand::Start:
        return BrokersCard::tr("Start broker %1").arg(broker);
    case BrokerCommand::Log:
        break;
    }
    return BrokersCard::tr("Broker %1 log").arg(broker);
}

QString commandRefusal(BrokerCommand command, const BrokerFacts& broker) {
    const bool isPaused = broker.state == BrokerFacts::State::Paused;
    if (command == BrokerCommand::Log)
        return {};
    if (command == BrokerCommand::Start)
        return broker.isDead() ? QString() : BrokersCard::tr("It is running");
    if (command == BrokerCommand::Resume)
        return isPaused ? QString() : BrokersCard::tr("The broker is not paused");
    if (broker.isDead())
        return BrokersCard::tr("The broker is down");
    return isPaused && command != BrokerCommand::Kill ? BrokersCard::tr("The broker is paused") : QString();
}

class BrokersCard::Model : public models::SnapshotTableModel<BrokerLine> {
public:
    enum Column { Name, State, Address, Role, Leaders, Replicas, Messages, BytesIn, OnDisk, Buttons };

    Model(bool isLocal, QObject* parent)
        : SnapshotTableModel(
              QList<models::Column>{
                  {u"broker"_s, BrokersCard::tr("Broker")},
                  {u"state"_s, BrokersCard::tr("State")},
                  {u"address"_s, BrokersCard::tr("Address")},
                  {u"role"_s, BrokersCard::tr("Role")},
                  {u"leaders"_s, BrokersCard::tr("Leaders"), true},
                  {u"replicas"_s, BrokersCard::tr("Replicas"), true},
                  {u"messages"_s, BrokersCard::tr("Messages"), true},
                  {u"in"_s, BrokersCard::tr("Bytes in"), true},
                  {u"disk"_s, BrokersCard::tr("On disk"), true},
                  {.id = u"commands"_s, .title = BrokersCard::tr("Commands"), .numeric = true, .picture = true}}
                  .first(isLocal ? Buttons + 1 : Buttons),
              parent) {}

protected:
    [[nodiscard]] QString keyOf(const BrokerLine& line) const override { return QString::number(line.facts.id); }
    [[nodiscard]] QVariant cell(const BrokerLine& line, int column, int role) const override {
        namespace format = models::format;
        const BrokerFacts& facts = line.facts;
        const auto words = [role](const QString& text, const QString& toolTip = {}) {
            return role == Qt::DisplayRole || role == models::SortRole ? QVariant(text)
                   : role == Qt::ToolTipRole                           ? QVariant(toolTip)
                                                                       : QVariant();
        };
        const auto figure = [&](double value, const QString& text, const models::Certainty& certainty = {}) {
            if (role == models::SortRole || (role == models::NumberRole && value >= 0 && certainty.isExact()))
                return QVariant(value);
            if (role == models::kDoubtRole && value >= 0)
                return QVariant(models::explanation(certainty));
            return words(certainty.kind == models::Certainty::Kind::Unknown ? format::count(-1) : text);
        };
        // A local broker has a line before Kafka has said anything about it.
        const bool isKnown = facts.state != BrokerFacts::State::Unknown || facts.replicas > 0;
        switch (column) {
        case Name:
            return role == models::SortRole ? facts.id : words(BrokersCard::tr("Broker %1").arg(facts.id));
        case State:
            return words(line.state.text, line.state.toolTip);
        case Address:
            return words(facts.address);
        case Role:
            return words(facts.quorumLeader ? BrokersCard::tr("quorum leader") : QString());
        case Leaders:
            return figure(isKnown ? facts.leaders : -1, format::count(isKnown ? facts.leaders : -1), facts.leadership);
        case Replicas:
            return figure(isKnown ? facts.replicas : -1, format::count(isKnown ? facts.replicas : -1));
        case Messages:
            return figure(facts.messagesPerSecond, format::rate(facts.messagesPerSecond));
        case BytesIn:
            return figure(facts.bytesInPerSecond, format::byteRate(facts.bytesInPerSecond));
        case OnDisk:
            return figure(static_cast<double>(facts.bytes), format::bytes(facts.bytes), facts.size);
        default:
            return {};
        }
    }
};

/// The buttons of one line. Each keeps its place, so Kill never appears under a pointer that has just clicked Start.
class BrokersCard::Commands : public QWidget {
public:
    Commands(int broker, BrokersCard* card)
        : QWidget(card)
        , m_table(card->m_table) {
        auto* grid = new QGridLayout(this);
        grid->setContentsMargins(0, 0, 2, 1);
        grid->setSpacing(0);
        grid->setColumnStretch(0, 1);
        const auto add = [&](BrokerCommand command, const QString& text, int column) {
            auto* action = widgets::localAction(this, commandText(command, broker), [card, broker, command] {
                card->m_table->selectKey(QString::number(broker));
                emit card->requested(broker, command);
            });
            auto* button = (new widgets::Button(action, text, theme::ButtonKind::Quiet, this))->small();
            auto policy = button->sizePolicy();
            policy.setRetainSizeWhenHidden(true);
            button->setSizePolicy(policy);
            grid->addWidget(button, 0, column, Qt::AlignHCenter);
            m_buttons.append({command, button});
        };
        add(BrokerCommand::Log, BrokersCard::tr("Log"), 1);
        add(BrokerCommand::Pause, BrokersCard::tr("Pause"), 2);
        add(BrokerCommand::Resume, BrokersCard::tr("Resume"), 2);
        add(BrokerCommand::Restart, BrokersCard::tr("Restart"), 3);
        add(BrokerCommand::Start, BrokersCard::tr("Start"), 3);
        add(BrokerCommand::Kill, BrokersCard::tr("Kill"), 4);
    }

    void follow(const BrokerFacts& broker, const QString& refusal) {
        const bool isMoving =
            broker.state == BrokerFacts::State::Starting || broker.state == BrokerFacts::State::Stopping;
        for (const auto& [command, button] : std::as_const(m_buttons)) {
            const bool isOffered = commandRefusal(command, broker).isEmpty();
            const bool isRefused = command != BrokerCommand::Log && !refusal.isEmpty();
            const bool isEnabled =
                !isRefused && (!isMoving || command == BrokerCommand::Kill || command == BrokerCommand::Log);
            if (button->hasFocus() && !(isOffered && isEnabled))
                m_table->setFocus(Qt::OtherFocusReason); // Enter must not press the button that comes next.
            button->setVisible(isOffered);
            button->action()->setEnabled(isEnabled);
            button->action()->setToolTip((isRefused ? refusal : button->action()->text()).toHtmlEscaped());
        }
    }
    /// Returns the last button.
    QWidget* putInTabOrder(QWidget* after) {
        for (const auto& each : std::as_const(m_buttons))
            setTabOrder(std::exchange(after, each.second), each.second);
        return after;
    }

private:
    widgets::TableView* m_table;
    QList<std::pair<BrokerCommand, widgets::Button*>> m_buttons;
};

/// The figures change every second, so they are painted into the room that is left, and never move the layout.
class BrokersCard::Figures : public QWidget {
public:
    explicit Figures(QWidget* parent)
        : QWidget(parent) {
        widgets::setAccessibleRole(this, QAccessible::StaticText);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    }
    void set(const QList<BrokerFigure>& figures) {
        if (std::exchange(m_figures, figures) == figures)
            return;
        QStringList texts;
        for (const auto& [name, value] : figures)
            texts.append(name + u' ' + value);
        setAccessibleName(texts.join(u"; "_s));
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        using shell::Piece;
        const auto& t = theme::of(this);
        shell::PieceLine line{{Piece::stretch()}, 5, 0};
        for (const auto& [name, value] : std::as_const(m_figures)) {
            shell::PieceLine longer = line;
            longer.pieces << Piece::text(u"    "_s + name, theme::Face::Small, t.ink2)
                          << Piece::text(value, theme::Face::SmallMedium, t.ink);
            if (longer.width(t) > contentsRect().width())
                break;
            line = longer;
        }
        QPainter painter(this);
        line.paint(&painter, contentsRect(), layoutDirection(), t);
    }

private:
    QList<BrokerFigure> m_figures;
};

BrokersCard::BrokersCard(bool isLocal, QWidget* parent)
    : Card(parent)
    , m_isLocal(isLocal)
    , m_summary(new widgets::PlainLabel({}, this))
    , m_figures(new Figures(this))
    , m_model(new Model(isLocal, this))
    , m_table(new widgets::TableView(this)) {
    setAccessibleName(tr("Brokers"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* unfold = widgets::localAction(this, {}, [this] {
        m_isUnfoldedByUser = !m_isUnfoldedByUser;
        refreshTable();
    });
    m_unfold = (new widgets::Button(unfold, theme::ButtonKind::Quiet, this))->small();
    setTabOrder(m_unfold, m_table);
    auto* title = new widgets::PlainLabel(tr("Brokers"), this, theme::Face::Strong);
    title->setMinimumSize(std::max(title->sizeHint().width(), kLabelWidthMin + theme::kGap), 24);
    auto* line = new QHBoxLayout;
    line->setContentsMargins(13, 0, 7, 0);
    line->setSpacing(theme::kGap);
    line->addWidget(title);
    line->addWidget(m_summary->shrinkable());
    line->addWidget(m_figures, 1);
    line->addWidget(m_unfold);
    m_figures->setContentsMargins(0, 0, 6, 0);
    body()->addLayout(line);
    m_table->setSource(m_model);
    m_table->setAccessibleName(tr("Brokers"));
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEmptyText(tr("No broker has answered yet."));
    m_table->setCellStyle([this](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == Model::State)
            look.dot = m_model->rowAt(index.row()).state.tone;
        if (index.column() == Model::Address)
            look.face = theme::Face::Mono;
        if (index.column() == Model::Address || index.column() == Model::Role)
            look.ink = theme::Ink::Secondary;
        return look;
    });
    // These are queued, because the table also emits them while the card is being destroyed.
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &BrokersCard::selectionChanged,
            Qt::QueuedConnection);
    connect(m_table->horizontalScrollBar(), &QScrollBar::rangeChanged, this, &BrokersCard::fitTable,
            Qt::QueuedConnection);
    body()->addWidget(m_table);
    body()->setContentsMargins(1, 6, 1, 6);
    body()->setSpacing(2);
    refreshTable();
}

void BrokersCard::setBrokers(const QList<BrokerFacts>& brokers, qint64 nowMs, const QString& refusal) {
    m_brokers = brokers;
    m_nowMs = nowMs;
    m_refusal = refusal;
    refreshTable();
}

void BrokersCard::setSummary(const Sentence& summary, double writtenPerSecond) {
    m_figures->set(figuresOfBrokers(m_brokers, writtenPerSecond));
    m_summary->setText(summary.text);
    switch (summary.tone) {
    case theme::Tone::Good:
        return m_summary->setInk(theme::Ink::Good);
    case theme::Tone::Warn:
        return m_summary->setInk(theme::Ink::Warn);
    case theme::Tone::Bad:
        return m_summary->setInk(theme::Ink::Bad);
    default:
        return m_summary->setInk(theme::Ink::Secondary);
    }
}

QWidget* BrokersCard::firstFocus() const {
    return m_table->isHidden() ? static_cast<QWidget*>(m_unfold) : m_table;
}

void BrokersCard::refreshTable() {
    const bool mustUnfold = m_isLocal || std::ranges::any_of(m_brokers, &BrokerFacts::isFailing);
    const bool isUnfolded = mustUnfold || m_isUnfoldedByUser;
    m_unfold->action()->setText(m_isUnfoldedByUser ? tr("Hide brokers") : tr("All brokers"));
    m_unfold->setVisible(!mustUnfold);
    m_table->setVisible(isUnfolded);
    if (!isUnfolded)
        return;
    QList<BrokerLine> lines;
    for (const auto& broker : std::as_const(m_brokers))
        lines.append({broker, stateSentence(broker, m_nowMs)});
    m_model->setRows(lines);
    QWidget* last = m_table;
    for (int row = 0; m_model->columnCount() > Model::Buttons && row < m_table->shownCount(); ++row) {
        const QModelIndex index = m_table->model()->index(row, Model::Buttons);
        const BrokerFacts& broker = m_model->rowAt(m_table->sourceIndex(index).row()).facts;
        auto* commands = static_cast<Commands*>(m_table->indexWidget(index));
        if (commands == nullptr) {
            commands = new Commands(broker.id, this);
            m_table->setIndexWidget(index, commands);
        }
        commands->follow(broker, m_refusal);
        last = commands->putInTabOrder(last);
    }
    fitTable();
}

void BrokersCard::fitTable() {
    const int lines = std::clamp(m_model->rowCount(), 1, kBrokerLinesMax);
    const auto* bar = m_table->horizontalScrollBar();
    const auto* commands = m_table->indexWidget(m_table->model()->index(0, Model::Buttons));
    const int line = std::max(theme::of(this).rowHeight(), commands == nullptr ? 0 : commands->sizeHint().height());
    if (m_table->verticalHeader()->defaultSectionSize() != line) // With large text, buttons outgrow a row.
        m_table->verticalHeader()->setDefaultSectionSize(line);
    m_table->setFixedHeight(theme::of(this).rowHeight() + lines * line +
                            (bar->maximum() > 0 ? bar->sizeHint().height() : 0));
    const int width =
        commands == nullptr ? 1 : static_cast<int>(commands->sizeHint().width() / theme::of(this).textScale) + 2;
    if (std::exchange(m_commandsWidth, width) == width)
        return;
    m_table->setNarrow({{u"broker"_s, 84},
                        {u"state"_s, 190},
                        {u"address"_s, 134},
                        {u"role"_s, 110},
                        {u"leaders"_s, 70},
                        {u"replicas"_s, 70},
                        {u"commands"_s, width}},
                       {u"in"_s, u"replicas"_s, u"role"_s, u"disk"_s, u"messages"_s, u"address"_s});
    m_table->setInitialWidths({{u"broker"_s, 92},
                               {u"state"_s, 200},
                               {u"address"_s, 150},
                               {u"role"_s, 116},
                               {u"leaders"_s, 80},
                               {u"replicas"_s, 84},
                               {u"commands"_s, width}},
                              m_model->columnCount() > Model::Buttons ? u"commands"_s : u"address"_s);
}

std::optional<BrokerFacts> BrokersCard::selected() const {
    if (m_model->rowCount() == 0)
        return std::nullopt;
    return m_model->rowAt(std::max(0, m_model->rowOfKey(m_table->currentKey()))).facts;
}

} // namespace ui::overview
