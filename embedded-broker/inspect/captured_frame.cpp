#include "embedded-broker/inspect/captured_frame.h"

#include "embedded-broker/base/names.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/security/crypto.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace broker::inspect {

namespace {

bool isSensitiveConfig(const protocol::FrameField& config) {
    return config["is_sensitive"].number != 0 || namesSecret(config["name"].text());
}

class Blanker {
public:
    Blanker(Bytes frame, const protocol::FrameField& root, bool payloads)
        : m_frame(frame)
        , m_payloads(payloads)
        , m_isEnvelope(root.name == "Envelope")
        , m_altersConfigs(root.name.ends_with("AlterConfigs")) {
        m_captured.size = frame.size();
        visit(root, false);
        blank(frame.subspan(root.length));
        m_captured.kept += asText(frame.subspan(m_done));
    }

    CapturedFrame take() { return std::move(m_captured); }

private:
    void visit(const protocol::FrameField& field, bool inSensitiveConfig) {
        if (field.isArray || field.type == protocol::WireType::Struct) {
            const bool sensitive = inSensitiveConfig || (!field.isArray && isSensitiveConfig(field));
            for (const auto& child : field.fields)
                visit(child, sensitive);
        } else if (field.type == protocol::WireType::Records) {
            blankRecords(field.content);
        } else if (field.name == "topic_id" && !field.uuid().isZero()) {
            m_captured.topics.try_emplace(field.uuid().toString());
        } else if (field.isSecret || field.name == protocol::kUnknownTagName ||
                   (inSensitiveConfig && field.name == "value") ||
                   (m_isEnvelope && field.type == protocol::WireType::Bytes) ||
                   (m_altersConfigs && field.name == "error_message")) { // It may quote the value that was refused.
            blank(field.content);
        }
    }

    void blankRecords(Bytes records) {
        protocol::BatchWalker walker(records);
        while (const auto batch = walker.next())
            if (m_payloads)
                m_captured.hasPayloads = true;
            else
                blank(batch->compressedRecords());
        blank(records.subspan(walker.position()));
    }

    /// `part` lies within the frame, behind all parts that were blanked before.
    void blank(Bytes part) {
        if (part.empty())
            return;
        const auto position = static_cast<std::size_t>(part.data() - m_frame.data());
        m_captured.kept += asText(m_frame.subspan(m_done, position - m_done));
        m_captured.blanks.emplace_back(position, part.size());
        m_done = position + part.size();
    }

    Bytes m_frame;
    bool m_payloads;
    bool m_isEnvelope;
    bool m_altersConfigs;
    std::size_t m_done = 0;
    CapturedFrame m_captured;
};

} // namespace

std::string CapturedFrame::restore() const {
    std::string frame;
    if (!problem.empty())
        return frame;
    frame.reserve(size);
    std::size_t used = 0;
    for (const auto& [position, length] : blanks) {
        const std::size_t before = std::min(position - frame.size(), kept.size() - used);
        frame.append(kept, used, before).append(length, '\0');
        used += before;
    }
    frame.append(kept, used);
    return frame;
}

bool CapturedFrame::isBlank(std::size_t position) const {
    const auto after = std::ranges::upper_bound(blanks, position, {}, &std::pair<std::size_t, std::size_t>::first);
    return after != blanks.begin() && position < std::prev(after)->first + std::prev(after)->second;
}

CapturedFrame oversizedFrame(std::size_t size) {
    CapturedFrame captured;
    captured.size = size;
    captured.problem = "it is too large";
    return captured;
}

CapturedFrame captureFrame(Bytes frame, const Result<protocol::FrameField>& fields, bool payloads) {
    CapturedFrame nothing = oversizedFrame(frame.size());
    if (!fields)
        nothing.problem = fields.error().message;
    if (!fields || frame.size() > kCapturedFrameBytesMax)
        return nothing;
    CapturedFrame captured = Blanker(frame, *fields, payloads && frame.size() <= kKeptBytesMax).take();
    if (captured.kept.size() > kKeptBytesMax)
        return nothing;
    return captured;
}

nlohmann::json toJson(const CapturedFrame& frame) {
    return nlohmann::json::array({frame.size, frame.blanks, security::toBase64(asBytes(frame.kept)), frame.topics,
                                  frame.problem, frame.hasPayloads});
}

CapturedFrame capturedFrameFrom(const nlohmann::json& json) {
    CapturedFrame frame;
    json.at(0).get_to(frame.size);
    json.at(1).get_to(frame.blanks);
    json.at(3).get_to(frame.topics);
    json.at(4).get_to(frame.problem);
    json.at(5).get_to(frame.hasPayloads);
    if (const auto kept = security::fromBase64(json.at(2).get_ref<const std::string&>()))
        frame.kept = asText(*kept);
    return frame;
}

} // namespace broker::inspect
