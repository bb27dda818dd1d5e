//! The model's type for each type name.

use sqlparser::ast::{CharacterLength, DataType, ExactNumberInfo, TimezoneInfo};
use stdx::phrase;

use crate::collation::Collation;
use crate::level::Database;
use crate::refusal::{Position, Refusal};
use crate::types::Type;

/// The most digits that the model's numbers can have.
const DIGITS: u64 = 28;

pub(super) fn modelled(name: &DataType, database: Database, at: Position) -> Result<Type, Refusal> {
    let kind = common(name, database).or_else(|| match database {
        Database::MySql => of_mysql(name),
        Database::PostgreSql => of_postgresql(name),
    });
    kind.ok_or_else(|| {
        let other = if database.is_mysql() { of_postgresql(name) } else { of_mysql(name) };
        at.refuse(match other {
            Some(_) => phrase!("{0} has no type {1}", database, name.to_string()),
            None => phrase!(
                "the type {0} is not modelled; expected an integer, DECIMAL, a text, BOOLEAN, DATE or \
                 TIMESTAMP",
                name.to_string()
            ),
        })
    })
}

/// The integer type behind `SERIAL` and its variants.
pub(super) fn serial(name: &DataType, database: Database) -> Option<Type> {
    let bits = match (name.to_string().to_ascii_lowercase().as_str(), database) {
        ("serial", Database::MySql) => return Some(integer(64, true)),
        (_, Database::MySql) => return None,
        ("smallserial", _) => 16,
        ("serial" | "serial4", _) => 32,
        ("bigserial" | "serial8", _) => 64,
        _ => return None,
    };
    Some(integer(bits, false))
}

fn integer(bits: u8, is_unsigned: bool) -> Type {
    Type::Integer { bits, is_unsigned }
}

fn text(length: Option<CharacterLength>, is_fixed: bool, database: Database) -> Option<Type> {
    let length = match length {
        Some(CharacterLength::IntegerLength { length: length @ 1..=65_535, unit: None }) => {
            Some(length as usize)
        }
        Some(_) => return None,
        None => is_fixed.then_some(1),
    };
    let is_padded = is_fixed && !database.is_mysql();
    let collation =
        if is_padded { Collation::PADDED_BINARY } else { Collation::default_of(database) };
    Some(Type::Text { length, is_fixed, collation })
}

fn decimal(size: ExactNumberInfo, is_unsigned: bool, database: Database) -> Option<Type> {
    let size = match size {
        ExactNumberInfo::None => database.is_mysql().then_some((10, 0)),
        ExactNumberInfo::Precision(precision) => Some((precision, 0)),
        ExactNumberInfo::PrecisionAndScale(precision, scale) => {
            Some((precision, u64::try_from(scale).ok()?))
        }
    };
    let is_valid = size
        .is_none_or(|(precision, scale)| precision <= 1000 && scale <= precision.min(DIGITS - 8));
    let size = size.map(|(precision, scale)| (precision as u32, scale as u32));
    is_valid.then_some(Type::Decimal { size, is_unsigned })
}

/// The type of a column or of `NOW()` with this precision. MySQL's default has whole seconds.
pub(super) fn timestamp(digits: Option<u64>, database: Database) -> Option<Type> {
    let digits = digits.unwrap_or(if database.is_mysql() { 0 } else { 6 });
    (digits <= 6).then_some(Type::Timestamp { digits: digits as u8 })
}

fn common(name: &DataType, database: Database) -> Option<Type> {
    use DataType::*;
    match *name {
        SmallInt(None) | Int2(None) => Some(integer(16, false)),
        Int(None) | Integer(None) | Int4(None) => Some(Type::INT),
        BigInt(None) | Int8(None) => Some(Type::BIGINT),
        Decimal(size) | Numeric(size) | Dec(size) => decimal(size, false, database),
        Char(length) | Character(length) => text(length, true, database),
        Varchar(length) | CharacterVarying(length) => text(length, false, database),
        Text => text(None, false, database),
        Bool | Boolean => Some(if database.is_mysql() { integer(8, false) } else { Type::Boolean }),
        Date => Some(Type::Date),
        Timestamp(digits, TimezoneInfo::None) => timestamp(digits, database),
        _ => None,
    }
}

fn of_postgresql(name: &DataType) -> Option<Type> {
    let DataType::Timestamp(digits, _) = *name else { return None };
    timestamp(digits, Database::PostgreSql)
}

fn of_mysql(name: &DataType) -> Option<Type> {
    use DataType::*;
    Some(match *name {
        TinyInt(_) => integer(8, false),
        TinyIntUnsigned(_) => integer(8, true),
        SmallInt(_) => integer(16, false),
        SmallIntUnsigned(_) => integer(16, true),
        MediumInt(_) => integer(24, false),
        MediumIntUnsigned(_) => integer(24, true),
        Int(_) | Integer(_) => Type::INT,
        IntUnsigned(_) | IntegerUnsigned(_) => integer(32, true),
        BigInt(_) | Signed | SignedInteger => Type::BIGINT,
        BigIntUnsigned(_) | Unsigned | UnsignedInteger => integer(64, true),
        DecimalUnsigned(size) | DecUnsigned(size) => decimal(size, true, Database::MySql)?,
        TinyText | MediumText | LongText => text(None, false, Database::MySql)?,
        Datetime(digits) => timestamp(digits, Database::MySql)?,
        _ => return None,
    })
}
