// The words of the figure of SQL sessions, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.sessions.js").default>} */
export default {
  "sessions.shownSteps": "第 {first} 至 {last} 步，共 {count} 步",
  "sessions.send": "让 {name} 发送 {statement}",
  "sessions.sendNow": "现在发送这条语句",
  "sessions.locks": "锁",
  "sessions.locksBefore": "回滚前一刻的锁",
  "sessions.moreLines": "另有 {count} 个索引上有锁",
  "sessions.gap": "横条是间隙锁，只阻塞插入",
  "sessions.predicate": "P 和虚线：读取记录，不阻塞任何事务",
  "sessions.exclusive": "X：排他锁",
  "sessions.shared": "S：共享锁",
  "sessions.waits": "等待",
  "sessions.waitsFor": "等待 {mode} 锁",
  "sessions.waitsToInsert": "等待插入",
  "sessions.whoWaits": "谁在等谁",
  "sessions.cycle": "形成环：谁都无法继续。",
  "sessions.committed": "已提交的行",
  "sessions.noRows": "没有行",
  "sessions.moreRows": "另有 {count} 行",
  "sessions.everyOrder": "尝试所有顺序：{result}",
  "sessions.table": "全部级别与异常…",
  "sessions.legend":
    "每个单元格打开 Martin Kleppmann 的 Hermitage 中的一项测试，各有自己的 SQL。✓ 已防止，但运行中可能出现别的异常 · ✗ 会发生 · R/O 仅当读事务不写入时才能防止。点击级别名称，可在该级别下打开图中的 SQL。",
};
