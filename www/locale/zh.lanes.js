// The words of the space-time figure, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.lanes.js").default>} */
export default {
  "lanes.past": "因果过去",
  "lanes.concurrent": "并发",
  "lanes.future": "因果未来",
  "lanes.legend": "< = > 是与高亮向量的比较",
  "lanes.before": "切面之前",
  "lanes.after": "切面之后",
  "lanes.orphan": "在切面之前收到，之后才发出",
  "lanes.consistent": "一致切面",
  "lanes.inconsistent": "不一致的切面",
  "lanes.starts": "发起并记录",
  "lanes.records": "记录",
  "lanes.partition": "分区",
  "lanes.isolated": "只有 {node} 被隔离",
  "lanes.violation": "违反",
  "lanes.lasted": "{what} {ms} 毫秒",
  "lanes.uneven": "未按比例",
  "lanes.missesTime": "不含真实时间",
  "lanes.split": "分成 {counts}",
  "lanes.all": "全是 {value}",
  "lanes.ms": "{ms} 毫秒",
  "lanes.prefix": "前缀",
  "lanes.prefixOnce": "前缀：只发生一次",
  "lanes.loop": "循环：永远重复",
  "lanes.stuck": "永远停滞",
};
