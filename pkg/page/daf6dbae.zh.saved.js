var d={"saved.noRoom":"浏览器的存储空间快满了：只保留了当前分支，没有保留其他分支和撤销记录。","saved.notRestored":"只恢复了这次运行最后所在的分支，撤销记录未能恢复。","saved.undoEnds":"只能撤销到这里：已保存的运行无法撤销此前对设置或源代码的修改。"};export{d as default};
