//! The comparison of texts.

use std::sync::Arc;

use crate::level::Database;

/// The rules by which texts are equal and ordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Collation {
    weights: Weights,
    /// `PAD SPACE`: trailing blanks do not count.
    is_padded: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Weights {
    CodePoints,
    /// MySQL's `_general_ci`: characters compare by the code points of their unaccented capitals.
    Capitals,
    /// MySQL's `_0900_ai_ci` and `_unicode_ci`: punctuation, then digits, then unaccented letters.
    Unicode,
    /// The default of MySQL's `latin1`.
    Swedish,
}

/// ASCII's blanks and punctuation, in the order of the Unicode Collation Algorithm.
const PUNCTUATION: &str = "\t\n\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$";

/// Groups of capitals that all of MySQL's modelled Unicode collations treat as equal, as `WEIGHT_STRING`
/// shows. The first letter of each group represents it.
const ACCENTS: &str = "AÀÁÂÃÄÅĀĂĄǍẠẢẤẦẨẪẬẮẰẲẴẶ CÇĆĈĊČ DĎ EÈÉÊËĒĔĖĘĚẸẺẼẾỀỂỄỆ GĜĞĠĢ HĤ IÌÍÎÏĨĪĬĮİǏỈỊ JĴ KĶ \
    LĹĻĽ NÑŃŅŇ OÒÓÔÕÖŌŎŐƠǑỌỎỐỒỔỖỘỚỜỞỠỢ RŔŖŘ SŚŜŞŠȘ TŢŤȚ UÙÚÛÜŨŪŬŮŰŲƯǓǕǗǙǛỤỦỨỪỬỮỰ WŴ YÝŶŸỲỴỶỸ ZŹŻŽ \
    ΑΆ ΕΈ ΗΉ ΙΊΪ ΟΌ ΥΎΫ ΩΏ ЕЀЁ ИЍ";

/// The groups of capitals that `latin1_swedish_ci` treats as equal. In that collation, three letters sort
/// after Z.
const SWEDISH: &str = "AÀÁÂÃ CÇ DÐ EÈÉÊË IÌÍÎÏ NÑ OÒÓÔÕ UÙÚÛ YÜÝ [Å \\ÄÆ ]Ö";

impl Collation {
    pub const BINARY: Collation = Collation { weights: Weights::CodePoints, is_padded: false };
    pub(crate) const PADDED_BINARY: Collation = Collation { is_padded: true, ..Collation::BINARY };
    const MYSQL: Collation = Collation { weights: Weights::Unicode, is_padded: false };
    const GENERAL: Collation = Collation { weights: Weights::Capitals, is_padded: true };

    const LATIN1: Collation = Collation { weights: Weights::Swedish, is_padded: true };

    pub(crate) fn default_of(database: Database) -> Collation {
        if database.is_mysql() { Collation::MYSQL } else { Collation::BINARY }
    }

    /// The default collation of one of MySQL's character sets.
    pub(crate) fn of_character_set(name: &str) -> Option<Collation> {
        match name.to_ascii_lowercase().as_str() {
            "utf8mb4" => Some(Collation::MYSQL),
            "utf8" | "utf8mb3" | "ascii" => Some(Collation::GENERAL),
            "latin1" => Some(Collation::LATIN1),
            _ => None,
        }
    }

    pub fn named(name: &str, database: Database) -> Option<Collation> {
        let name = name.to_ascii_lowercase();
        if !database.is_mysql() {
            return matches!(name.as_str(), "c" | "posix" | "default").then_some(Collation::BINARY);
        }
        let (character_set, rules) = name.split_once('_')?;
        Collation::of_character_set(character_set)?;
        match rules {
            "0900_ai_ci" => Some(Collation::MYSQL),
            "0900_bin" => Some(Collation::BINARY),
            "bin" => Some(Collation::PADDED_BINARY),
            "general_ci" if character_set == "latin1" => None,
            "general_ci" => Some(Collation::GENERAL),
            "swedish_ci" if character_set == "latin1" => Some(Collation::LATIN1),
            "unicode_ci" | "unicode_520_ci" => Some(Collation { is_padded: true, ..Self::MYSQL }),
            _ => None,
        }
    }

    /// Maps a text to a sort key: comparing keys by code point gives the order of this collation.
    pub(crate) fn sort_key(self, text: &Arc<str>) -> Arc<str> {
        if self == Collation::BINARY {
            return text.clone();
        }
        let text = if self.is_padded { text.trim_end_matches(' ') } else { text };
        text.chars().map(|character| self.weight(character)).collect::<String>().into()
    }

    pub fn weight(self, character: char) -> char {
        if self.weights == Weights::CodePoints {
            return character;
        }
        let character = match (self.weights, character) {
            (Weights::Unicode, '！'..='～') => char::from((u32::from(character) - 0xFEE0) as u8),
            // `_general_ci` knows only the Basic Multilingual Plane.
            (Weights::Capitals, '\u{10000}'..=char::MAX) => char::REPLACEMENT_CHARACTER,
            _ => character,
        };
        if let (Weights::Unicode, Some(rank)) = (self.weights, PUNCTUATION.find(character)) {
            return char::from(rank as u8);
        }
        self.base_letter(character).unwrap_or(capital(character))
    }

    fn base_letter(self, character: char) -> Option<char> {
        let groups = if self.weights == Weights::Swedish { SWEDISH } else { ACCENTS };
        let capital = Some(capital(character)).filter(|it| !it.is_ascii())?;
        groups.split(' ').find(|group| group.contains(capital))?.chars().next()
    }

    /// False if the real collation may take the character as equal to others that the model tells apart.
    pub fn knows(self, character: char) -> bool {
        let is_plain = matches!(
            capital(character),
            'Α'..='Ω' | 'А'..='Я' | '一'..='\u{9FFF}' | '가'..='힣' | '！'..='～' | '、' | '《'..='】' | '“' | '”'
        );
        self.weights == Weights::CodePoints
            || character.is_ascii()
            || self.base_letter(character).is_some()
            || is_plain && self.weights != Weights::Swedish
    }
}

/// Converts a character to upper case. A letter such as ß, whose capital is several letters, stays as it is.
fn capital(character: char) -> char {
    let mut all = character.to_uppercase();
    all.next().filter(|_| all.next().is_none()).unwrap_or(character)
}
